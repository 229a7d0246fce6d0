// What the leader's list leaves out or gets wrong is no outage, while real failures still show.

import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Rule } from '@/e2e/simulator/surprise-rule';
import { startAlerts } from '@/lib/alerts/boot';
import { closeAll } from '@/lib/core/async/shutdown';
import { forbids, isHazard } from '@/lib/core/findings/finding';
import { checkNow } from '@/lib/health/check-now';
import { healthOf } from '@/lib/health/health';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { statusHub } from '@/lib/monitoring/status/hub';
import { startStatus } from '@/lib/monitoring/status/manager';
import { onStatusChange, statusOf } from '@/lib/monitoring/status/status';
import { review } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { id, withDeployed } from '@/lib/testing/configured';
import { createTable } from '@/lib/testing/data';
import { ended, until } from '@/lib/testing/runs/plans';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { ODD_ERROR } from '@/lib/testing/surprise-table';
import { surprise } from '@/lib/testing/surprises';
import { admin, beginAccepting } from '@/lib/testing/world';

const fn = 'getClusterPerf';
const rolling = operate('rolling-restart');

/** The nodes that are out of service. */
const out = async () =>
  (await observedState(id)).nodes.flatMap(({ alias, inContact }) => (inContact === 'yes' ? [] : alias));
const shows = (aliases: string[]) =>
  vi.waitFor(async () => expect(await out()).toEqual(aliases), { timeout: 60_000, interval: 250 });

async function polls(count: number): Promise<void> {
  for (let left = count; left > 0; left--) {
    const at = statusOf(id)?.at;
    await until(async () => statusOf(id)?.at !== at, 'the next poll');
  }
}

withDeployed(sandboxSpec({ dataNodes: 3 }));
beforeAll(async () => {
  await createTable('dfs://kept');
  await startStatus();
  await startAlerts({ clusterIds: () => [], statusOf, onStatusChange });
  await shows([]);
  statusHub().pollers.get(id)?.watch();
});
afterAll(async () => {
  closeAll();
  await surprise([]);
});

test.each<[string, Rule, string?]>([
  [
    'lists followers as offline',
    { fn, op: 'set', col: 'state', to: 0, where: { isLeader: '0', name: 'controller' } },
  ],
  ['lists no agents', { fn, op: 'omit', where: { name: 'agent' } }],
  ['fails', { fn, op: 'fail', to: ODD_ERROR }, `${fn}: ${ODD_ERROR}`],
])('if getClusterPerf %s, the nodes are in service and can restart in turn', async (_, rule, reply) => {
  await surprise([rule]);
  await polls(3);
  await shows([]);
  expect(statusOf(id)).toMatchObject({ quorum: { alive: 3 }, leader: expect.anything() });
  expect(statusOf(id)?.problems).toMatchObject(reply ? [{ en: expect.stringContaining(reply) }] : []);
  await checkNow(id);
  const health = await healthOf(id);
  expect(
    health.entries.flatMap(({ key, level, nature }) =>
      level === 'critical' && nature === 'broken' ? key : [],
    ),
  ).toEqual([]);
  if (reply) expect(JSON.stringify(health)).toContain(reply);

  const follower = statusOf(id)?.nodes.find(({ isLeader }) => isLeader === false);
  const agent = follower.alias.replace('controller', 'agent');
  const input = { clusterId: id, aliases: [follower.alias, 'datanode1'] };
  const { findings } = await review(rolling, input);
  expect(findings.filter(forbids)).toEqual([]);
  expect(findings.filter(isHazard).map(({ seen }) => seen)).toEqual(reply ? [reply] : []);
  expect(await ended(await beginAccepting(rolling, input, admin))).toMatchObject({ status: 'succeeded' });

  await onHost(addresses.indexOf(follower.host), `kill -9 $(pgrep -f '[-]mode (controller|agent)')`);
  await vi.waitFor(async () => expect((await out()).sort()).toEqual([agent, follower.alias]), {
    timeout: 60_000,
  });
  const start = await beginAccepting(operate('start'), { clusterId: id }, admin);
  expect(await ended(start)).toMatchObject({ status: 'succeeded' });
});
