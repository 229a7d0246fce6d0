// @needs hosts=0
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { DeckEvaluator } from '@/lib/alerts/deck-evaluator';
import { deliverDue } from '@/lib/alerts/delivery/deliver';
import { queueFollowUps } from '@/lib/alerts/delivery/follow-ups';
import { Evaluator } from '@/lib/alerts/evaluator';
import { readFacts } from '@/lib/alerts/facts';
import { releaseWithheld } from '@/lib/alerts/incidents/store';
import { noteLost } from '@/lib/cluster/records/lost-hosts';
import { setLease } from '@/lib/core/access/lease';
import { logger } from '@/lib/core/logger';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { probeResults } from '@/lib/monitoring/probes/results';
import { watchedClusters } from '@/lib/monitoring/status/inventory';
import { changeTracker, db } from '@/lib/platform/db/client';
import { statusWith } from '@/lib/testing/alerts/scene';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { healthOf, keptHealth, recentHealth } from './health';

const ids: string[] = [];
let clusterId: string;
let hostIds: string[];

withDatabase();
beforeAll(async () => {
  // Nothing expires, and no alert is raised, however slow the machine is.
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
  // On PostgreSQL, a process without a lease counts as an outside writer.
  setLease({ id: 'test', epoch: 0 });
  for (const host of ['127.0.0.2', '127.0.0.3', '127.0.0.4']) {
    const nodes = ['controller', 'agent', 'datanode'].map((role, at) => ({
      host,
      role,
      alias: `${role}1`,
      port: 18_800 + at,
    }));
    const hosts = [{ name: 'h1', address: host }];
    const spec = { ha: false, hosts, nodes, controllerSettings: {}, agentSettings: {}, nodeSettings: [] };
    ({ clusterId, hostIds } = await storeCluster(spec, { name: `c${ids.length}`, deployedAt: new Date() }));
    ids.push(clusterId);
  }
});
afterEach(() => void vi.restoreAllMocks());
afterAll(() => void vi.useRealTimers());

// The default clock would be the real one, because the fake one is installed later.
const evaluator = new Evaluator(
  (id) => statusWith(id, { datanode1: 'running' }, Date.now()),
  () => Date.now(),
);
const deck = new DeckEvaluator();

/** Returns the tables that the frequent jobs and the pages query in one round. */
async function round(): Promise<unknown[]> {
  const read = vi.spyOn(changeTracker(), 'read').mockClear();
  // The evaluator logs its errors, and a round that fails early would query nothing too.
  const logged = vi.spyOn(logger(), 'error');
  expect(await watchedClusters()).toHaveLength(ids.length);
  await evaluator.dropDestroyed();
  for (const id of ids) await evaluator.evaluate(id);
  await deck.evaluate();
  for (const job of [deliverDue, releaseWithheld, queueFollowUps]) await job(new Date());
  for (const id of ids) await healthOf(id);
  expect(await recentHealth(ids, Number.POSITIVE_INFINITY)).toHaveLength(ids.length);
  expect(logged).not.toHaveBeenCalled();
  return read.mock.calls.map(([table]) => table);
}

const verdict = (id = clusterId) => keptHealth(id, Number.POSITIVE_INFINITY);

test('an idle round runs no query, and a new result of a check costs one', async () => {
  expect(await round()).not.toEqual([]);
  expect(await round()).toEqual([]);
  await db().inspection.create({ data: { clusterId, report: [] } });
  expect(await round()).toEqual(['Inspection']);
});

test('a change shows at once in the state, the facts and the verdict of its cluster only', async () => {
  await round();
  const before = await verdict();
  const other = await verdict(ids[0]);
  await db().restartMark.create({ data: { clusterId, alias: 'datanode1', revision: 1, since: new Date() } });
  expect((await readFacts(clusterId, Date.now()))?.restartMarks).toMatchObject([{ alias: 'datanode1' }]);
  await db().$transaction((tx) => noteLost(tx, clusterId, hostIds));
  expect((await observedState(clusterId)).hosts).toMatchObject([{ declaredLost: true }]);
  expect((await verdict())?.answers).not.toEqual(before?.answers);
  expect(await verdict(ids[0])).toBe(other);
});

test('a probe’s result shows in the next verdict', async () => {
  const [id = ''] = ids;
  await verdict(id);
  const problem = {
    rule: 'write-failed',
    subject: '',
    message: { en: 'No.', zh: '否。' },
    seen: '',
  } as const;
  probeResults(id).tables = { at: Date.now(), everyMs: 60_000, gaps: [], problems: [problem] };
  expect((await verdict(id))?.entries.map(({ key }) => key)).toContain('write-failed');
});

test('a list without time for every outdated verdict keeps the others, and renews them in turn', async () => {
  await round();
  vi.advanceTimersByTime(10);
  for (let renewed = 1; renewed <= ids.length; renewed++) {
    await db().cluster.updateMany({ data: { deployedAt: new Date() } });
    const list = await recentHealth(ids, -1);
    expect(list).toHaveLength(ids.length);
    expect(list.filter(({ summary }) => summary.at === Date.now())).toHaveLength(renewed);
  }
});
