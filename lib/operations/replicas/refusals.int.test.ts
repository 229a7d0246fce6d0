// @needs hosts=0
import { afterEach, expect, test, vi } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import * as recovery from '@/lib/protocols/dolphindb/chunks';
import * as perf from '@/lib/protocols/dolphindb/perf';
import * as calls from '@/lib/protocols/dolphindb/replicas';
import { atOnce } from '@/lib/testing/at-once';
import { caseOf } from '@/lib/testing/case';
import { knownCluster } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import * as storage from './health/snapshot';
import { rebalance } from './rebalance';
import { repairReplicas } from './repair';
import { pendingTargets } from './repair-target';
import { untilHealthy } from './verify';

afterEach(() => void vi.restoreAllMocks());

const known = knownCluster();
const { cluster } = caseOf(known, {}, {});
const nodes = storage.storageOf(cluster);
const aliases = nodes.dataNodes.map(({ alias }) => alias);
const good = { alias: 'datanode1', state: 'ok', version: 2 };
const stale = { alias: 'datanode2', state: 'stale', version: 1 };
const problem = { id: 'x', path: '/db/1/t', kind: 'stale', version: 2, replicas: [good, stale] };

function clusterReports({ problems = [problem], offline = [], silent = '', listed = aliases }) {
  vi.spyOn(storage, 'onStorageLeader').mockImplementation((_, work) => work('leader'));
  vi.spyOn(perf, 'clusterPerf').mockResolvedValue(
    listed.map((alias) => ({ alias, role: 'datanode', online: true })),
  );
  const answers = aliases.filter((alias) => alias !== silent).map((alias) => [alias, {}]);
  vi.spyOn(storage, 'onDataNodes').mockResolvedValue(new Map(answers));
  vi.spyOn(storage, 'takeSnapshot').mockResolvedValue({ offline, unknown: [] });
  vi.spyOn(storage, 'problemsIn').mockResolvedValue(problems);
  vi.spyOn(recovery, 'recoveryTasks').mockResolvedValue(0);
  vi.spyOn(recovery, 'recoveryFailures').mockResolvedValue([]);
}

const withReplicas = (...replicas: object[]) => ({ problems: [{ ...problem, replicas }] });

test.each([
  ['nothing has changed', 'done', {}],
  ['a data node is silent', 'DATA-NODE-SILENT', { silent: 'datanode3' }],
  ['a data node is unknown to Deck', 'DATA-NODE-UNKNOWN', { listed: [...aliases, 'other'] }],
  ['a data node has just stopped', 'REPAIR-CHANGED', { offline: ['datanode3'] }],
  ['the bad replica has been written to', 'REPAIR-CHANGED', withReplicas(good, { ...stale, version: 3 })],
  ['the good replica is damaged', 'REPAIR-CHANGED', withReplicas({ ...good, state: 'corrupted' }, stale)],
])('if %s, the check before a repair ends with %s', async (_, code, seen) => {
  clusterReports(seen);
  const target = { ...problem, keep: 'datanode1', nodes: ['datanode2'], versions: { datanode2: 1 } };
  const args = { ...nodes, repair: 'recopy', targets: [target] };
  expect(await outcome(pendingTargets(args, () => true))).toBe(code);
});

test.each([
  ['all replicas are healthy', 'done', { problems: [] }],
  ['a replica is still stale', 'REPLICAS-UNVERIFIED', {}],
  ['a data node is offline', 'REPLICAS-UNVERIFIED', { problems: [], offline: ['datanode3'] }],
])('if %s, the verification ends with %s', async (_, code, seen) => {
  clusterReports(seen);
  expect(await outcome(untilHealthy(atOnce(), nodes, ['x'], () => false))).toBe(code);
});

const file = { alias: 'datanode2', id: 'x', path: '/data/x', bytes: 1 };

test.each([
  ['a stale replica', [], {}],
  ['a healthy chunk', ['REPAIR-NOTHING'], { problems: [] }],
  ['a chunk in cold storage', ['REPAIR-COLD'], { problems: [{ ...problem, cold: true }] }],
  ['a chunk without a good replica', ['REPAIR-UNSUITABLE'], withReplicas(stale)],
  [
    'a replica whose files cannot be located',
    ['REPAIR-CANNOT-SAVE'],
    { files: [{ ...file, path: 'data/x' }] },
  ],
  ['a replica on a full disk', ['REPAIR-DISK-FULL'], { full: ['datanode2'] }],
])('replacing %s is blocked by %j', (_, rules, seen) => {
  const facts = { blockers: [], problems: [problem], full: [], files: [file], ...seen };
  const findings = repairReplicas.validate(caseOf(known, { repair: 'recopy', chunkIds: ['x'] }, facts));
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});

test('a rebalance is blocked if the cluster has more chunks than Deck can plan for', async () => {
  clusterReports({});
  vi.spyOn(calls, 'countChunks').mockResolvedValue(storage.MAX_CHUNKS + 1);
  const findings = rebalance.validate(caseOf(known, {}, await rebalance.gatherFacts(cluster)));
  expect(findings.filter(forbids)).toMatchObject([{ rule: 'REBALANCE-TOO-LARGE' }]);
});
