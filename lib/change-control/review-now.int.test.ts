// @needs hosts=0
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import { db } from '@/lib/platform/db/client';
import { operations } from '@/lib/registry/kinds';
import { withStubbedRestart } from '@/lib/testing/change-control';
import { getRequest } from './queries';
import { reviewNow } from './review-now';
import type { RequestRef } from './schemas';
import { reviewOperation } from './start';

const { scene, request, setRules, stateOf } = withStubbedRestart();

function showNode(before) {
  const nodes = [
    { alias: 'datanode1', role: 'datanode', host: 'a', port: 1, before, after: before, restarts: false },
  ];
  operations.restart.summary = () => ({ nodes });
}

const { summary } = operations.restart;
afterEach(() => Object.assign(operations.restart, { summary }));

let which: RequestRef;
const now = () => reviewNow(which, scene.otto);

beforeEach(async () => {
  await setRules({ approval: true });
  showNode('running');
  which = await request(scene.olga);
});

test('nothing is reported while the cluster is as it was', async () => {
  expect(await now()).toMatchObject({ changed: [], obstacle: undefined });
});

test('a node that has stopped since is shown as down, and a changed plan is an obstacle', async () => {
  showNode('down');
  scene.stub.args = { without: 'datanode1' };
  expect(await now()).toMatchObject({
    review: { summary: { nodes: [{ before: 'down' }] } },
    changed: [{ en: 'datanode1 was up, and is now down.' }],
    obstacle: { code: 'CHANGE-PLAN-CHANGED' },
  });
  expect(await stateOf(which)).toBe('pending');
});

test('a new question and a new blocker are named', async () => {
  scene.stub.findings = [finding.warning('NO-QUORUM', { en: 'No.', zh: '否。', accept: 'read' })];
  expect(await now()).toMatchObject({
    changed: [{ en: expect.stringMatching(/^No\. The requester has not accepted/) }],
    obstacle: undefined,
  });
  scene.stub.findings = [finding.error('NO-QUORUM', { en: 'No.', zh: '否。' })];
  expect(await now()).toMatchObject({ changed: [{ en: 'No.' }], obstacle: { code: 'NO-QUORUM' } });
});

test('a cluster that cannot be examined has no current review', async () => {
  vi.spyOn(operations.restart, 'gatherFacts').mockRejectedValue(new Error('down'));
  const { review, obstacle } = await now();
  expect([review, Boolean(obstacle)]).toEqual([undefined, true]);
});

test('a new environment is shown in the request and the review, and outdates neither', async () => {
  const { clusterId } = which;
  const review = () => reviewOperation({ kind: 'restart', input: { clusterId } }, scene.olga);
  const before = await review();
  await db().cluster.update({ where: { id: clusterId }, data: { environment: 'production' } });
  expect(await review()).toEqual({ ...before, environment: 'production' });
  expect(await getRequest(which, 'viewer')).toMatchObject({ environment: 'production', state: 'pending' });
  expect(await now()).toMatchObject({ changed: [], obstacle: undefined });
});
