// @needs hosts=1

import { beforeAll, expect, test, vi } from 'vitest';
import { checkCompatibility, storedReport } from '@/lib/cluster/compatibility/check';
import { featureState, featuresOf } from '@/lib/cluster/compatibility/features';
import { checkFully } from '@/lib/cluster/compatibility/full-check';
import { hasFailed } from '@/lib/cluster/compatibility/queries/result';
import { onClusterLeader } from '@/lib/cluster/installations/sessions/on-leader';
import { resolveNodes } from '@/lib/cluster/records/resolve-nodes';
import { createUser } from '@/lib/identity/auth/create-user';
import { addLicence } from '@/lib/inventory/licences/licences';
import * as working from '@/lib/monitoring/status/working-nodes';
import { clusterLicences } from '@/lib/operations/licence/gather-facts';
import { licence } from '@/lib/operations/licence/operation';
import { wireSources } from '@/lib/operations/shared/sources';
import { chunkState } from '@/lib/protocols/dolphindb/chunks';
import { runningValue, setterFor } from '@/lib/protocols/dolphindb/dynamic-config';
import { ended } from '@/lib/testing/runs/plans';
import { licenceFile } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { admin, beginAccepting, withWorld } from '@/lib/testing/world';
import { accountsOf, createAccount } from '@/lib/workspace/accounts/accounts';
import { dataOf, partitionsOf, tableDetail } from '@/lib/workspace/data/data';
import { firstRows } from '@/lib/workspace/data/first-rows';
import { activityOf } from '@/lib/workspace/jobs/activity';
import { logIn, type Requester, setOwnAccounts } from '@/lib/workspace/query/own-account';
import { runClusterScript } from '@/lib/workspace/query/shell';

// No poller runs in this test, and the server is up.
beforeAll(() => {
  vi.spyOn(working, 'workingNodes').mockImplementation((clusterId) => resolveNodes(clusterId));
});

const alias = 'local8848';
let clusterId: string;
let otto: Requester;
const run = async (script: string) =>
  JSON.stringify((await runClusterScript({ clusterId, alias, script }, otto, admin)).result);

withWorld();
beforeAll(async () => {
  clusterId = await deployStandalone();
  wireSources();
  const user = { username: 'otto', password: 'a-good-password', role: 'operator' } as const;
  otto = { id: await createUser(user, admin), sessionId: 's1', name: 'otto' };
});

test('a licence is loaded online if possible, and otherwise by a restart', async () => {
  // From the restart on, the server calls itself localhost, as most real ones do.
  await onHost(0, "sed -i '/^localSite/d' /opt/dolphindb/server/dolphindb.cfg");
  for (const [client, host] of [
    ['Deck Sandbox Enterprise', /\d+\.\d+/],
    ['Another Bank', /localhost/],
  ] as const) {
    const text = licenceFile('enterprise').toString().replace(/.*/, `2044.06.30,128,32,60,${client},0,-1,,1`);
    const licenceId = await addLicence({ fileName: 'new.lic', bytes: Buffer.from(text) }, admin);
    const done = await ended(
      await beginAccepting(licence, { clusterId, licenceId, restart: 'rolling' }, admin),
    );
    expect(done.status, JSON.stringify(done.error)).toBe('succeeded');
    expect((await clusterLicences(clusterId)).nodes).toMatchObject([{ loaded: { client, maxNodes: 60 } }]);
    expect(await run('getNodeHost()')).toMatch(host);
  }
});

test('tables, jobs and sessions are each listed once', async () => {
  await run(`t = table(1..3 as id, ["ash", "elm", "oak"] as tree)
    database("dfs://one", VALUE, 1..3).createPartitionedTable(t, "t", "id").append!(t)
    submitJob("count", "count", now)`);
  const table = { database: 'dfs://one', name: 't' };
  expect(await dataOf(clusterId)).toMatchObject({ nodes: 1, tables: [table], missed: [] });
  const { mark, ...detail } = await tableDetail(clusterId, table);
  expect(detail).toMatchObject({ rows: 3, nodes: [{ node: alias, partitions: 3 }] });
  expect(await partitionsOf(clusterId, { ...table, mark }, 0)).toMatchObject({ total: 3, incomplete: 0 });
  expect(JSON.stringify(await firstRows(clusterId, table, otto, admin))).toContain('elm');
  const { jobs, sessions, missed } = await activityOf(clusterId, { examples: true });
  expect({ jobs, missed }).toMatchObject({ jobs: [{ node: alias, text: 'count' }], missed: [] });
  expect(sessions.filter(({ own }) => own)).toHaveLength(1);
});

test('chunks are counted, and a data node’s setting changes online', () =>
  onClusterLeader(clusterId, async (session) => {
    expect(await chunkState(session)).toMatchObject({ incomplete: 0, recovering: 0 });
    const name = 'memLimitOfQueryResult';
    await (await setterFor(session, { name, role: 'single' }))?.(3);
    expect(await runningValue(session, name)).toBe('3');
  }));

test('the compatibility check covers every feature of the server, and none of a cluster', async () => {
  const report = await checkCompatibility(clusterId);
  const names = featuresOf(report);
  expect(report.nodes).toMatchObject([{ alias, role: 'single' }]);
  expect(report.functions.filter(({ unread }) => unread && unread !== 'NO-SAMPLE')).toEqual([]);
  expect(names).toEqual(expect.arrayContaining(['accounts', 'tableBackup']));
  expect(featureState(report, 'status')).toMatchObject({ state: 'available', reasons: [] });
  expect(names).not.toContain('rolling');
  expect(names.filter((name) => featureState(report, name).state === 'unchecked')).toEqual([]);
});

test('Deck reads the server’s replies to all its read-only queries', async () => {
  await checkFully(clusterId);
  const roles = (await storedReport(clusterId))?.queries?.roles ?? [];
  expect(roles).toMatchObject([{ role: 'single', answered: true }]);
  expect(roles[0]?.queries.filter(hasFailed)).toEqual([]);
  expect(roles[0]?.queries).toContainEqual(expect.objectContaining({ name: 'countChunks', outcome: 'read' }));
});

test('a user runs scripts with an account of their own', async () => {
  const password = 'Garnet-4711';
  await createAccount({ clusterId, name: 'eve', password, isAdmin: false, groups: [] }, admin);
  expect((await accountsOf(clusterId)).accounts.map(({ name }) => name)).toContain('eve');
  await setOwnAccounts({ clusterId, on: true }, admin);
  await logIn({ clusterId, user: 'eve', password }, otto, admin);
  expect(await run('getCurrentSessionAndUser()')).toContain('"eve"');
});
