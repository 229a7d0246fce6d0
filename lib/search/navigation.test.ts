import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fullAccess } from '@/lib/core/access/access';
import type { Text } from '@/lib/core/text';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import { CLUSTER_ACTIONS, DECK_ACTIONS } from './actions';
import { locate } from './locate';
import { navigation } from './navigation';
import { CLUSTER_SECTIONS, DECK_SECTIONS } from './pages';

const english = ({ en }: Text) => en;
const tabs = navigation(fullAccess, english, { id: 'a', capabilities: capabilitiesOf({ nodes: [] }) });

test('the table names every page, and only pages that exist', () => {
  const base = '/clusters/[clusterId]';
  const listed = [
    ...[...CLUSTER_SECTIONS.flatMap(({ pages }) => pages), ...CLUSTER_ACTIONS].map(({ path }) => base + path),
    ...[...DECK_SECTIONS.flatMap(({ pages }) => pages), ...DECK_ACTIONS].map(({ path }) => path),
  ];
  const reachedFromOthers =
    /\[|\/(forbidden|connections|settings|config|revisions\/compare|table|ldap|oidc)$/;
  const existing = readdirSync('app/(console)', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('/page.tsx'))
    .map((file) => `/${file.replace('/page.tsx', '')}`)
    .filter((path) => !reachedFromOthers.test(path.replace(base, '')));
  expect(new Set(listed)).toEqual(new Set(existing));
});

test('a cluster has at most seven tabs', () => {
  expect(tabs.length).toBeLessThanOrEqual(7);
});

test.each([
  ['/config/setup', 'Maintenance'],
  ['/config/revisions/3', 'Config'],
  ['/runs/change-control', 'Maintenance'],
  ['/runs', 'Runs'],
  ['/data/table', 'Data'],
])('%s belongs to %s', (path, label) => {
  expect(locate(tabs, `/clusters/a${path}`)?.section.label).toBe(label);
});

test('a user with roles on single clusters has an account, but no administration', () => {
  const labels = navigation({ clusters: { a: 'administrator' } }, english).map(({ label }) => label);
  expect(labels).toContain('My account');
  expect(labels).not.toContain('Administration');
});
