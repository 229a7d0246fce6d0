// @needs hosts=2

import { beforeAll, expect, test } from 'vitest';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { tokensOf } from '@/lib/core/findings/consent';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { begin, examineWhole, review, startExamined } from '@/lib/operations/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { dropUnchanged } from '@/lib/protocols/dolphindb/drop-partitions';
import type { ActionContext } from '@/lib/runs/action';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { knownDatabases, refreshDatabases } from '@/lib/table-backups/policies/known-databases';
import { rowLosses } from '@/lib/table-backups/restore-points/row-loss';
import { pointsOf } from '@/lib/table-backups/restore-points/store';
import { resumeAccepting } from '@/lib/testing/case';
import { askNode, withNode } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { newPolicy } from '@/lib/testing/table-backups';
import { admin, beginAccepting, deployCluster, logOf, withWorld } from '@/lib/testing/world';
import { dropPartitions } from './operation';
import { rehearseDrop } from './rehearse';

const DB = 'dfs://market';
let clusterId: string;
let policyId: string;
let nodes: NodeArgs[];

const ask = (script: string) => askNode(nodes[0]?.address, nodes[0]?.port ?? 0, script);
const count = async (table: string, where = '', database = DB) =>
  Number(await ask(`exec count(*) from loadTable("${database}", "${table}")${where && ` where ${where}`}`));
const write = (day: string) =>
  ask(`loadTable("${DB}", "ticks").append!(table([${day}] as day, [1] as k, [0] as v))`);
const input = (before: string, database = DB) => ({ clusterId, database, before });
const rules = async (before: string) =>
  (await review(dropPartitions, input(before))).findings.map(({ rule }) => rule);
const errorOf = async (id: string) => (await db().run.findUniqueOrThrow({ where: { id } })).error;
const databases = () => withNode(nodes[0]?.port ?? 0, (session) => databaseTree(session), nodes[0]?.address);

async function succeeds(runId: string): Promise<void> {
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
}
const backUp = async () => succeeds(await beginAccepting(tableBackup, { clusterId, policyId }, admin));
const losses = async () => rowLosses(await pointsOf({ clusterId }), () => true).map(({ table }) => table);

withWorld();
beforeAll(async () => {
  buildPackage('3.00.2');
  const hosts = addresses.slice(0, 2).map((address, at) => ({ name: `P${at + 1}`, address }));
  const spec = defaultHaSpec(hosts, { computeNodesPerHost: 0 });
  spec.nodeSettings.push({ name: 'clusterReplicationMode', value: 'master' });
  clusterId = await deployCluster('main', '/opt/dolphindb', spec, packageOf('3.00.2'));
  nodes = dataHoldersOf(await resolveCluster(clusterId));
  await ask(`days = 2024.01.01..2024.01.10
t = table(days.join(days) as day, take(1, 10).join(take(2, 10)) as k, 1..20 as v)
db = database("${DB}", COMPO, [database("", VALUE, days), database("", HASH, [INT, 2])])
db.createPartitionedTable(t, "ticks", ["day", "k"]).append!(t)
db.createPartitionedTable(t, "quotes", ["day", "k"]).append!(t)
db.createTable(t, "codes").append!(t)`);
  policyId = await newPolicy(clusterId, { includeSettings: false });
});

test('a confirmation covers only the partitions and versions that were reviewed', async () => {
  expect(await rules('2024-01-07')).toContain('LOSS-NOT-BACKED-UP');
  await backUp();
  const { findings, word } = await review(dropPartitions, input('2024-01-07'));
  expect(findings.map(({ rule }) => rule)).not.toContain('LOSS-NOT-BACKED-UP');
  await ask(`t = loadTable("${DB}", "ticks")\nupdate t set v = 0 where day = 2024.01.01 and k = 1`);
  const consent = { accepted: tokensOf(findings), word };
  await expect(begin(dropPartitions, input('2024-01-07'), consent, admin)).rejects.toMatchObject({
    code: 'DROP-PARTITIONS',
  });
  const { shown } = await review(dropPartitions, input('2024-01-07'));
  expect(shown).toMatchObject({ partitions: 24, rows: 24, notHeld: [{ table: 'ticks', partitions: 1 }] });
});

test('the server itself refuses a call that arrives after a write', async () => {
  const { opCase } = await examineWhole(dropPartitions, input('2024-01-02'));
  const ticks = opCase.facts.found?.selection.tables.find(({ table }) => table === 'ticks');
  if (!ticks) throw new Error('nothing was selected');
  await write('2024.01.01');
  const drop = (session: Parameters<typeof dropUnchanged>[0]) =>
    dropUnchanged(session, { database: DB, ...ticks }, {});
  expect(await withNode(nodes[0]?.port ?? 0, drop, nodes[0]?.address)).toContain('have changed');
  expect(await count('ticks', 'day = 2024.01.01')).toBe(3);
});

test('under a writer, it drops the reviewed partitions, keeps a written one, pins the backup and reports no loss', async () => {
  await backUp();
  const examined = await examineWhole(dropPartitions, input('2024-01-07'));
  await write('2024.01.02');
  await write('2023.12.31');
  let written = 0;
  let isOver = false;
  const writer = (async () => {
    for (; !isOver; written++) await write('2024.01.07');
  })();
  const runId = await startExamined(dropPartitions, examined, admin);
  await succeeds(runId).finally(() => {
    isOver = true;
  });
  await writer;
  expect(await errorOf(runId)).toMatchObject({ code: 'DROP-PARTITIONS-KEPT', seen: 'ticks /20240102/Key1' });
  expect(await count('ticks', 'day < 2024.01.07')).toBe(3);
  expect(await count('ticks', 'day >= 2024.01.07')).toBe(8 + written);
  expect([await count('quotes'), await count('codes')]).toEqual([8, 20]);
  expect((await databases()).map(({ path }) => path)).toEqual([DB]);
  expect((await pointsOf({ clusterId })).map(({ pinned }) => pinned)).toEqual([true, false]);
  await refreshDatabases(clusterId);
  expect((await knownDatabases(clusterId))?.databases.flatMap(({ gone }) => gone)).toEqual([]);
  await backUp();
  expect(await losses()).toEqual([]);
});

test('a drop waits for a stopped node and a lost backup, and does not hide another loss', async () => {
  const examined = await examineWhole(dropPartitions, input('2024-01-08'));
  const aliases = [nodes[1]?.alias ?? ''];
  await succeeds(await beginAccepting(operate('stop'), { clusterId, aliases }, admin));
  expect(await rules('2024-01-08')).toEqual(['DATA-NODE-SILENT']);
  await succeeds(await beginAccepting(operate('start'), { clusterId, aliases }, admin));
  await until(async () => (await rules('2024-01-08')).includes('DROP-PARTITIONS'), 'all replicas');

  const [newest] = await pointsOf({ clusterId });
  await onHost(0, `mv ${newest?.path}/data ${newest?.path}/away`);
  const runId = await startExamined(dropPartitions, examined, admin);
  expect((await ended(runId)).status).toBe('failed');
  expect(await errorOf(runId)).toMatchObject({ code: 'DROP-BACKUP-LOST' });
  expect(await count('quotes')).toBe(8);
  await onHost(0, `mv ${newest?.path}/away ${newest?.path}/data`);
  await succeeds(await resumeAccepting(runId, admin));
  expect([await errorOf(runId), await count('quotes')]).toEqual([null, 6]);

  await ask(
    `dropPartition(database("${DB}"), ["/20240108/Key0", "/20240108/Key1", "/20240109/Key0", "/20240109/Key1"], "quotes")`,
  );
  await backUp();
  expect(await losses()).toEqual([`${DB}/quotes`]);
});

test.each([
  ['months', 'VALUE, 2024.01M..2024.02M', '"day"', ''],
  [
    'ranges',
    'COMPO, [database("", LIST, [["a"], ["b"]]), database("", RANGE, [2024.01.01, 2024.02.01, 2024.03.01])], engine="TSDB"',
    '["sym", "day"]',
    ', sortColumns="sym"',
  ],
  ['shared', 'VALUE, 2024.01M..2024.02M, chunkGranularity="DATABASE"', '"day"', ''],
])('with %s, a partition that reaches past the date stays', async (name, scheme, columns, more) => {
  const database = `dfs://${name}`;
  await ask(`t = table([2024.01.05, 2024.02.05, 2024.02.20] as day, ["a", "b", "a"] as sym)
db = database("${database}", ${scheme})
createPartitionedTable(db, t, "bars", ${columns}${more}).append!(t)
setDatabaseForClusterReplication(db, true)`);
  const { findings } = await review(dropPartitions, input('2024-02-10', database));
  expect(findings.filter(forbids)).toEqual([]);
  expect(findings.map(({ rule }) => rule)).toEqual(
    expect.arrayContaining(['DROP-REACHES-PAST', 'LOSS-REPLICATED']),
  );
  await succeeds(await beginAccepting(dropPartitions, input('2024-02-10', database), admin));
  expect([await count('bars', 'day < 2024.02.01', database), await count('bars', '', database)]).toEqual([
    0, 2,
  ]);
});

type Shape = Parameters<typeof rehearseDrop.apply>[1];
async function rehearse(
  engine: string,
  dateLevel: number,
  ...levels: [Shape['scheme'][number]['type'], number][]
) {
  const ctx = { clusterId, signal: AbortSignal.timeout(60_000), log: () => undefined };
  const scheme = levels.map(([type, partitionColumnType]) => ({ type, partitionColumnType }));
  const { id: runId } = await db().run.findFirstOrThrow({ where: { clusterId } });
  const shape = { scheme, dateLevel, engine, sharesChunks: false };
  await rehearseDrop.apply({ ...ctx, runId } as unknown as ActionContext, shape);
}

test('the rehearsal works for other schemes and engines, and leaves nothing behind, even if it fails', async () => {
  const before = await databases();
  await rehearse('PKEY', 1, ['VALUE', 17], ['VALUE', 28]);
  await rehearse('TSDB', 0, ['RANGE', 7], ['RANGE', 5], ['HASH', 17]);
  await expect(rehearse('OLAP', 0, ['VALUE', 4])).rejects.toMatchObject({ code: 'DROP-REHEARSAL-FAILED' });
  expect(await databases()).toEqual(before);
});
