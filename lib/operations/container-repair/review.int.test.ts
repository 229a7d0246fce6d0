// @needs hosts=0
import { expect, test } from 'vitest';
import * as projects from '@/lib/cluster/installations/containers/project';
import { forbids } from '@/lib/core/findings/finding';
import { outcome } from '@/lib/testing/outcome';
import { absentNode, replying, scriptedContext } from '@/lib/testing/stubs';
import { configure } from '../configure/operation';
import { mountContainerData } from './actions';
import { containerRepair } from './operation';

const node = absentNode('a1', 'agent');

function blockers(facts: object): string[] {
  const it = { cluster: { spec: { ha: true } }, facts: { containers: [], unreachable: [], ...facts } };
  return containerRepair
    .validate(it)
    .filter(forbids)
    .map(({ rule }) => rule);
}

test('a repair is refused if no container holds data', () => {
  expect(blockers({})).toEqual(['CONTAINER-REPAIR-NOTHING']);
});

test('a repair is refused if Docker Compose rejects a project', () => {
  const containers = [{ node, nodes: [], inside: [], error: 'invalid compose project' }];
  expect(blockers({ containers })).toContain('CONTAINER-COMPOSE');
});

test.each([
  ['leader', false],
  ['stored', true],
])('a change of cluster.cfg, whose source is "%s", is refused: %s', (source, isRefused) => {
  replying(configure, 'validate').mockReturnValue([]);
  const documents = [{ key: 'cluster.cfg', source }];
  const config = { input: { documents }, facts: { view: { documents } } };
  expect(blockers({ config }).includes('CONTAINER-REPAIR-LEADER')).toBe(isRefused);
});

test('no container is touched if its project has become unreadable', async () => {
  replying(projects, 'readProject', { error: 'invalid compose project', services: {} });
  const ctx = scriptedContext();
  const moves = [{ from: '/data', to: '/data', onHost: '/srv/data' }];
  const args = { node, nodes: [], project: '/srv', service: 'agent', containerId: 'first', moves, links: [] };
  expect(await outcome(mountContainerData.apply(ctx, args))).toBe('CONTAINER-COMPOSE');
  expect(ctx.commands).toEqual([]);
});
