// @needs hosts=0
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import * as login from '@/lib/cluster/installations/sessions/login-session';
import * as sessions from '@/lib/cluster/installations/sessions/with-session';
import * as account from '@/lib/cluster/records/console-account';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { fullAccess } from '@/lib/core/access/access';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { db } from '@/lib/platform/db/client';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import { caseOf } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { knownCluster } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { restoreFacts } from '@/lib/testing/restore-facts';
import { demandsOf } from '@/lib/testing/review-demands';
import { storeCluster, storePointRow } from '@/lib/testing/rows';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { setUpMove } from '../policies/set-up-move';
import * as facts from '../restore/facts';
import { moveBackup } from './backup';
import { onData } from './read';
import { moveRestore } from './restore';

withDatabase();

const ids = { server: '', cluster: '', draft: '' };
const setUp = (change = {}) =>
  setUpMove(fullAccess, { clusterId: ids.server, targetClusterId: ids.cluster, ...change }, anna);
const stored = async () => [await db().serverMove.count(), await db().backupPolicy.count()];

beforeAll(async () => {
  const all = hosts(7);
  const deployedAt = new Date(0);
  ids.cluster = (await storeCluster(defaultHaSpec(all.slice(0, 3)), { deployedAt })).clusterId;
  ids.draft = (await storeCluster(defaultHaSpec(all.slice(3, 6)), { name: 'draft' })).clusterId;
  ids.server = (await storeCluster(standaloneSpec(all[6]), { name: 'solo', deployedAt })).clusterId;
});
beforeEach(async () => {
  for (const table of ['serverMove', 'restorePoint', 'backupPolicy']) await db()[table].deleteMany();
  vi.spyOn(account, 'consoleAccount').mockResolvedValue({});
  const down = new DdbError('DDB-UNREACHABLE', { en: '', zh: '' });
  vi.spyOn(login, 'onNode').mockRejectedValue(down);
  vi.spyOn(sessions, 'onLeaderOf').mockRejectedValue(down);
});
afterEach(() => vi.restoreAllMocks());

test.each([
  ['cluster', '/backups', 'done', 1],
  ['draft', '/backups', 'SERVER-MOVE-TARGET', 0],
  ['server', '/backups', 'SERVER-MOVE-TARGET', 0],
  ['cluster', '/dev/shm', 'BACKUP-POLICY-INVALID', 0],
])('setting up a move into a %s through %s ends with %s', async (target, directory, code, rows) => {
  expect(await outcome(setUp({ targetClusterId: ids[target], directory }))).toBe(code);
  expect(await stored()).toEqual([rows, rows]);
});

test('a server has only one move', async () => {
  await setUp();
  expect(await outcome(setUp())).toBe('SERVER-MOVE-EXISTS');
  expect(await stored()).toEqual([1, 1]);
});

test.each([
  ['its target', 'cluster', 'r1', 'done'],
  ['another cluster', 'draft', 'r1', 'SERVER-MOVE-NONE'],
  ['its target, without a finished backup', 'cluster', 'r2', 'SERVER-MOVE-NO-BACKUP'],
])('restoring a move into %s', async (_, target, backupRunId, code) => {
  vi.spyOn(facts, 'gatherRestoreFacts').mockResolvedValue(restoreFacts());
  await setUp();
  await db().serverMove.updateMany({ data: { backupRunId } });
  await storePointRow(ids.server, 'p1', { runId: 'r1' });
  const input = { clusterId: ids[target], sourceClusterId: ids.server };
  expect(await outcome(moveRestore.gatherFacts(await resolveCluster(ids[target]), input))).toBe(code);
});

test('a server that does not respond is reported, not read as empty', async () => {
  const read = async () => onData(await resolveCluster(ids.server), async () => ['t']);
  expect(await outcome(read())).toBe('SERVER-MOVE-DOWN');
  login.onNode.mockImplementation((_node, _account, _ms, work) => work({}));
  expect(await read()).toEqual(['t']);
});

test.each([
  ['can', { written: [], users: [], groups: [] }, []],
  ['cannot', undefined, ['SERVER-MOVE-UNCHECKED read']],
])('the review of a move’s restore when the old server %s be read', (_, live, demands) => {
  const it = caseOf(knownCluster(), {}, { ...restoreFacts(), leftOut: [], writtenOnTarget: [], live });
  expect(demandsOf(moveRestore.validate(it))).toEqual(demands);
});

test.each([
  [[], ['SERVER-MOVE-WRITERS read']],
  [[{ database: 'dfs://a' }], ['SERVER-MOVE-POLICY blocks', 'SERVER-MOVE-WRITERS read']],
])('the review of a move’s backup whose policy selects %j has %j', (selection, demands) => {
  const version = '3.00.5';
  const databases = [{ path: 'dfs://a', tables: [] }];
  const found = {
    policy: { name: 'move', selection, includeSettings: true },
    node: nodeArgs('dn1'),
    server: {
      version,
      databases,
      tables: [],
      missing: [],
      unsupported: [],
      down: [],
      forbidden: { tables: [] },
    },
    target: { version, partitionPolicy: 'add', tables: [], disks: [], placements: [] },
    versions: [],
    written: [],
    sharedNames: [],
  };
  expect(demandsOf(moveBackup.validate(caseOf(knownCluster(), {}, found)))).toEqual(demands);
});
