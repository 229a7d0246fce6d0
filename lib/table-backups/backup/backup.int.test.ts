import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { changeGuard } from '@/lib/change-control/guard';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { begin, review } from '@/lib/operations/operation';
import { tableBackupFindings } from '@/lib/operations/scaling/backup-findings';
import { nodes } from '@/lib/operations/scaling/operation';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { changeServerRight, createServerAccount } from '@/lib/protocols/dolphindb/accounts';
import { registerGuard } from '@/lib/runs/guards';
import { resumeRun } from '@/lib/runs/resume';
import { startDueBackups } from '@/lib/table-backups/policies/backups';
import { findPoints } from '@/lib/table-backups/policies/find-points';
import { pinPoint } from '@/lib/table-backups/policies/policies';
import { protectionOf } from '@/lib/table-backups/policies/state';
import { readManifest, verifyFiles } from '@/lib/table-backups/restore-points/files';
import { backupDirOf } from '@/lib/table-backups/restore-points/layout';
import { getPolicy, type Point, pointsOf } from '@/lib/table-backups/restore-points/store';
import { id as clusterId, withDeployed } from '@/lib/testing/configured';
import { askNode } from '@/lib/testing/data';
import { afterTest, faultInTest } from '@/lib/testing/faults';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { crash, onHost, until } from '@/lib/testing/ssh/sandbox';
import { newPolicy } from '@/lib/testing/table-backups';
import { beginAccepting, logOf } from '@/lib/testing/world';
import { deletePoint } from './delete';
import { tableBackup } from './operation';

const DB = 'dfs://market/l2';
const HOOKS = '/opt/dolphindb/server/simulator-backup';
const options = { timeoutMs: 60_000 };
const ask = (script: string) => askNode(addresses[0], 8802, script);
const write = (keys: string) => ask(`loadTable("${DB}", "ticks").append!(table(${keys} as k, ${keys} as v))`);
const hook = (value: object) =>
  onHost(0, `rm -f ${HOOKS}.held; echo '${JSON.stringify(value)}' > ${HOOKS}.json`);
const start = (policyId: string) => begin(tableBackup, { clusterId, policyId }, { accepted: [] }, anna);
const newest = async (policyId: string) => (await pointsOf({ clusterId, policyId }))[0] as Point;
const rowsOf = ({ databases }: Point) =>
  Object.fromEntries(databases.flatMap(({ tables }) => tables.map(({ name, rows }) => [name, rows])));

async function succeeded(runId: string, policyId: string): Promise<Point> {
  const run = await ended(runId);
  expect(run.status, await logOf(runId)).toBe('succeeded');
  return newest(policyId);
}
const backUp = async (policyId: string) => succeeded(await start(policyId), policyId);

const intact = (point: Point) =>
  withHost(point.hostId, async (conn) => {
    const manifest = await readManifest(conn, point, options);
    await verifyFiles(conn, point.path, manifest, options);
    return manifest;
  });

let policyId: string;
let first: Point;

withDeployed(sandboxSpec({ controllers: 1, dataNodes: 3 }));
beforeAll(async () => {
  await ask(`db = database("${DB}", VALUE, 1..60)
t = table(1..60 as k, 1..60 as v)
db.createPartitionedTable(t, "ticks", "k").append!(t)
db.createPartitionedTable(t, "empty", "k")
db.createPartitionedTable(t, "orders", "k").append!(table(1..3 as k, 1..3 as v))
db.createTable(t, "codes").append!(t)`);
  await onLeaderOf(await resolveCluster(clusterId), 10_000, async (session) => {
    await createServerAccount(session, { name: 'ben', password: 'Ben-12345', groups: [], isAdmin: false });
    await changeServerRight(session, 'grant', { name: 'ben', code: 16, object: DB });
    await changeServerRight(session, 'deny', { name: 'ben', code: 0, object: `${DB}/orders` });
  });
  policyId = await newPolicy(clusterId, { directory: '/opt/dolphindb/备份' });
});

test('a backup shows its scope and size first, and creates a restore point with a manifest', async () => {
  const { shown } = await review(tableBackup, { clusterId, policyId });
  expect(shown?.databases).toMatchObject([{ path: DB, tables: 4, partitions: 64 }]);
  expect(shown?.freeBytes).toBeGreaterThan(0);
  first = await backUp(policyId);
  expect(await logOf(first.runId ?? '')).toMatch(
    /Copying 63 of 64 partitions in 3 batches\. Size to copy: \d/,
  );
  expect(rowsOf(first)).toEqual({ codes: 60, empty: 0, orders: 3, ticks: 60 });
  const manifest = await intact(first);
  // The sandbox's default server is too old for `backupSettings`; SANDBOX_VERSION=3.00.2 has it.
  expect(first.hasSettings).toBe(first.serverVersion.startsWith('3.'));
  const orders = manifest.databases[0]?.tables.find(({ name }) => name === 'orders');
  expect(orders?.partitions.map(({ path }) => path).sort()).toEqual(['/1', '/2', '/3']);
  expect(orders?.partitions.every(({ bytes }) => bytes > 0)).toBe(true);
  expect(manifest).toMatchObject({ cluster: { name: 'demo' }, databases: [{ whole: true }] });
  expect(manifest.databases[0]?.scheme).toMatchObject([{ type: 'VALUE', partitionColumnType: 4, size: 60 }]);
  expect(manifest.databases[0]?.rights?.toSorted((a, b) => a.object.length - b.object.length)).toEqual([
    { account: 'ben', right: 'DB_READ', allowed: true, object: DB },
    { account: 'ben', right: 'TABLE_READ', allowed: false, object: `${DB}/orders` },
  ]);
  expect(await onHost(0, `cd ${first.path} && find . -type f | wc -l`)).toBe(
    String(manifest.files.count + 2),
  );
});

test('the review of removing or moving the backup’s node names its policy and restore points', async () => {
  const { findings } = await review(nodes, {
    clusterId,
    hosts: [],
    add: [],
    remove: ['datanode1'],
    start: false,
    restart: 'later',
    note: '',
  });
  expect(findings.find(({ rule }) => rule === 'SETUP-BACKUP-STOPS')?.message.en).toContain('nightly');
  const add = [{ alias: 'datanode1', role: 'datanode' as const, host: addresses[1] as string, port: 8810 }];
  const moved = await tableBackupFindings(await resolveCluster(clusterId), {
    hosts: [],
    add,
    remove: ['datanode1'],
  });
  expect(moved.map(({ message }) => message.en)).toEqual([
    expect.stringContaining(`on ${addresses[1]}: nightly`),
    expect.stringContaining(`1 restore point in ${addresses[0]}:/opt/dolphindb/备份.`),
  ]);
});

test('a backup after an accidental table drop shares unchanged files and leaves the earlier restore point intact', async () => {
  await ask(`dropTable(database("${DB}"), "orders")`);
  await write('1..2');
  const second = await backUp(policyId);
  expect(rowsOf(second)).toEqual({ codes: 60, empty: 0, ticks: 62 });
  expect(await logOf(second.runId ?? '')).toContain('Copying 2 of 61 partitions');
  const copied = `cd ${second.path}/data && find . -type f -links 1 -path '*-*-*-*-*/*' -printf '%h\\n' | sort -u | wc -l`;
  expect(await onHost(0, copied)).toBe('2');
  await intact(first);
  await ask(`restoreTable("${backupDirOf(first.path, DB)}", "${DB}", "orders", "dfs://back", "orders")`);
  expect(Number(await ask('exec sum(v) from loadTable("dfs://back", "orders")'))).toBe(6);
  await ask('dropDatabase("dfs://back")');
});

test('a damaged file is not inherited by the next restore point', async () => {
  const before = await newest(policyId);
  const file = `$(find ${before.path}/data -type f -path '*/ticks/*-*-*-*-*/*' -size +0 | sort | tail -n 1)`;
  await onHost(
    0,
    `f=${file}; touch -r "$f" /tmp/stamp; printf Z | dd of="$f" bs=1 seek=1 conv=notrunc 2>&1; touch -r /tmp/stamp "$f"`,
  );
  await expect(intact(before)).rejects.toThrow('RESTORE-POINT-DAMAGED');
  const healed = await backUp(policyId);
  expect(await logOf(healed.runId ?? '')).toContain('bad checksum');
  await intact(healed);
  expect(await logOf(healed.runId ?? '')).toMatch(/Repaired 1 file in earlier restore points/);
  await Promise.all([intact(before), intact(first)]);
});

test('an empty metadata file never becomes a restore point', async () => {
  afterTest(0, `rm -f ${HOOKS}.*`);
  const other = await newPolicy(clusterId, {
    name: 'codes',
    selection: [{ database: DB, tables: ['codes'] }],
  });
  await hook({ emptyMeta: true });
  const runId = await start(other);
  expect((await ended(runId)).error).toMatchObject({ code: 'TABLE-BACKUP-INCOMPLETE' });
  expect(await pointsOf({ clusterId, policyId: other })).toEqual([]);
  await hook({});
  await resumeRun({ runId, actor: anna });
  const point = await succeeded(runId, other);
  expect([rowsOf(point), point.databases[0]?.whole]).toEqual([{ codes: 60 }, false]);
});

test('a node that dies during a backup can be started, and the backup continues', async () => {
  afterTest(0, `rm -f ${HOOKS}.*`);
  const before = await newest(policyId);
  await write('1..10');
  await hook({ hold: { backup: 4 } });
  const runId = await start(policyId);
  await until(() => onHost(0, `ls ${HOOKS}.held 2>/dev/null || true`), 'a backup that is under way');
  await expect(beginAccepting(operate('stop'), { clusterId }, anna)).rejects.toThrow('RUN-ACTIVE');
  await onHost(0, crash("pgrep -f 'localSite [^ ]*:datanode1 '"));
  await hook({});
  await until(async () => (await logOf(runId)).includes('is not responding'), 'the backup to notice');
  expect((await ended(await beginAccepting(operate('start'), { clusterId }, anna))).status).toBe('succeeded');
  const point = await succeeded(runId, policyId);
  expect(await logOf(runId)).toContain('lost the job');
  expect(rowsOf(point).ticks).toBe(72);
  await Promise.all([intact(before), intact(point)]);
});

test('a disk that fills up stops the backup with a clear error, and it resumes', async () => {
  afterTest(0, `rm -f ${HOOKS}.*`);
  await faultInTest(0, 'smalldisk', '20m', '/srv/small');
  const small = await newPolicy(clusterId, { name: 'small', directory: '/srv/small' });
  const before = await backUp(small);
  await write('1..30');
  await hook({ hold: { backup: 4 } });
  const runId = await start(small);
  await until(() => onHost(0, `ls ${HOOKS}.held 2>/dev/null || true`), 'a backup that is under way');
  await onHost(0, 'cat /dev/zero > /srv/small/filler 2>/dev/null || true');
  await hook({});
  expect((await ended(runId)).error?.code).toMatch(/^(TABLE-BACKUP-SPACE|SERVER-JOB-DISK-FULL)$/);
  await intact(before);
  const { findings } = await review(tableBackup, { clusterId, policyId: small });
  expect(findings.map(({ rule }) => rule)).toContain('TABLE-BACKUP-SPACE');
  await write('1..1');
  await onHost(0, 'rm /srv/small/filler');
  await resumeRun({ runId, actor: anna });
  const point = await succeeded(runId, small);
  expect(rowsOf(point).ticks).toBe(103);
  await intact(point);
});

test('a scheduled backup runs once, and retention then deletes what has expired', async () => {
  const points = await pointsOf({ clusterId, policyId });
  const [latest, pinned, expired] = points as [Point, Point, Point];
  for (const [at, { id }] of points.entries())
    await db().restorePoint.update({
      where: { id },
      data: { takenAt: new Date(Date.now() - (at + 30) * 86_400_000) },
    });
  await pinPoint(clusterId, pinned.id, true, anna);
  const missed = new Date(Date.now() - 3 * 86_400_000);
  await db().backupPolicy.update({
    where: { id: policyId },
    data: { cron: '0 2 * * *', nextBackupAt: missed, keepDaily: 2 },
  });
  await startDueBackups(new Date());
  const { lastRunId, nextBackupAt } = await getPolicy(clusterId, policyId);
  const point = await succeeded(lastRunId ?? '', policyId);
  await startDueBackups(new Date());
  expect([point.createdBy, nextBackupAt?.getUTCHours()]).toEqual(['schedule', 18]);
  expect((await pointsOf({ clusterId, policyId })).map(({ id }) => id)).toEqual([
    point.id,
    latest.id,
    pinned.id,
  ]);
  expect(await onHost(0, `ls -d ${expired.path} 2>/dev/null || true`)).toBe('');
  await expect(beginAccepting(deletePoint, { clusterId, pointId: pinned.id }, anna)).rejects.toThrow(
    'PINNED',
  );
  await ended(await beginAccepting(deletePoint, { clusterId, pointId: latest.id }, anna));
  expect(await onHost(0, `ls ${point.path}/..`)).toBe([pinned.id, point.id].sort().join('\n'));
  await intact(point);
});

test('a scheduled backup that cannot start counts as failed', async () => {
  const gone = await newPolicy(clusterId, {
    name: 'gone',
    cron: '* * * * *',
    selection: [{ database: 'dfs://gone' }],
  });
  await startDueBackups(new Date(Date.now() + 60_000));
  const { policies } = await protectionOf(clusterId);
  expect(policies.find(({ policy }) => policy.id === gone)?.backup).toMatchObject({
    state: 'failed',
    error: { code: 'TABLE-BACKUP-EMPTY' },
  });
});

test('a Deck that has lost its records finds the restore points on the host', async () => {
  const [latest, older] = (await pointsOf({ clusterId, policyId })) as [Point, Point];
  await db().restorePoint.deleteMany({ where: { policyId } });
  const search = () =>
    findPoints({ clusterId, nodeAlias: 'datanode1', directory: '/opt/dolphindb/备份' }, anna);
  const root = latest.path.replace(/\/points\/.*/, '');
  await onHost(0, `truncate -s 100 ${older.path}/manifest.json; chown -R 4980 ${root}`);
  // The new login is not the user that deployed the cluster.
  await onHost(0, 'chmod o+rx /opt/dolphindb');
  await db().credential.updateMany({ data: { workAs: 'ddb' } });
  onTestFinished(async () => void (await db().credential.updateMany({ data: { workAs: null } })));
  const { added, problems } = await search();
  expect(added).toBe(0);
  expect(problems).toMatchObject([{ path: root, message: { en: expect.stringContaining('uid 4980') } }]);
  await onHost(0, problems[0]?.remedy?.en.split('try again: ')[1] ?? '');
  expect(await search()).toEqual({
    added: 1,
    known: 0,
    moved: [],
    unreadable: [older.path],
    problems: [expect.objectContaining({ path: older.path })],
    more: false,
  });
  expect(await pointsOf({ clusterId, id: latest.id })).toEqual([
    { ...latest, policyId: null, runId: null, checkedAt: new Date(0) },
  ]);
  expect(await search()).toMatchObject({ added: 0, known: 1 });
});

test('a scheduled backup waits for a freeze, and is rejected only once', async () => {
  await db().backupPolicy.updateMany({ data: { nextBackupAt: null } });
  await db().backupPolicy.update({ where: { id: policyId }, data: { nextBackupAt: new Date(0) } });
  registerGuard(changeGuard);
  const windows = [{ days: [1, 2, 3, 4, 5, 6, 7], from: '00:00', to: '00:00' }];
  const rules = { approval: false, lockDirect: false, timeZone: 'UTC', windows, exceptions: [] };
  await db().changePolicy.create({ data: { clusterId, rules } });
  const refusals = () => db().auditEntry.count({ where: { userName: 'schedule', outcome: 'refused' } });
  const before = await refusals();
  for (let tick = 0; tick < 3; tick++) await startDueBackups(new Date());
  expect(await refusals()).toBe(before + 1);
  expect(await getPolicy(clusterId, policyId)).toMatchObject({ nextBackupAt: new Date(0), startError: null });
});
