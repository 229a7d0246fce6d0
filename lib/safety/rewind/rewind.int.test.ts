import { beforeAll, expect, test } from 'vitest';
import { baselineName } from '@/lib/cluster/backup-files/data-state';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { dataRecords } from '@/lib/cluster/records/node-data';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { setSources, sources } from '@/lib/cluster/records/sources';
import { stopNodesAction } from '@/lib/cluster/rollout/stop-nodes';
import type { Finding } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { restartOperationFor } from '@/lib/operations/configure/restart';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backup } from '@/lib/operations/metadata-backup/operation';
import { restore } from '@/lib/operations/metadata-backup/restore';
import { restoreBackup } from '@/lib/operations/metadata-backup/restore-backup';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { verifyBackup } from '@/lib/operations/metadata-backup/verify-backup';
import { review } from '@/lib/operations/operation';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { rollback } from '@/lib/operations/upgrade/rollback';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';
import { saveObservation } from '@/lib/runs/observations';
import { getRunPlan } from '@/lib/runs/queries';
import { registerAction } from '@/lib/runs/registry';
import { resumeAccepting } from '@/lib/testing/case';
import { appendRows, askNode, createTable, dropTable, rowsIn } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, cancelAt, deployCluster, giveProgram, withWorld } from '@/lib/testing/world';
import type { Snapshot } from './compare';
import { undoOf } from './undo';

const NEXT = '2.00.12.1';
const work = '/opt/dolphindb/server/clusterDemo';
const spec = defaultHaSpec(
  addresses.slice(0, 2).map((address, at) => ({ name: `P${at + 1}`, address })),
  { ha: false, computeNodesPerHost: 0 },
);
let clusterId: string;

const onController = (script: string) => askNode(addresses[0], 8800, script);
const questions = ({ findings }: { findings: Finding[] }): Record<string, string | undefined> =>
  Object.fromEntries(findings.filter(({ accept }) => accept).map(({ rule, seen }) => [rule, seen]));
const succeeds = async (begun: Promise<string>) => expect((await ended(await begun)).error).toBeUndefined();

/** Runs `change` once, just before the next step of this action. */
function justBefore<A>(action: Action<A>, change: () => Promise<unknown>): void {
  let done: Promise<unknown> | undefined;
  registerAction({
    ...action,
    async apply(ctx, args: A) {
      registerAction(action);
      done ??= change();
      await done;
      await action.apply(ctx, args);
    },
  });
}

withWorld();
beforeAll(async () => {
  setBackupStore(backupRecords);
  setSources({ ...sources(), dataRecords });
  buildPackage(NEXT);
  clusterId = await deployCluster('one', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  const { fileName, sha256 = null } = packageOf(NEXT);
  await db().package.create({
    data: { id: NEXT, version: NEXT, fileName, sha256, source: 'upload', createdBy: 'anna' },
  });
  await createTable('dfs://kept');
  await createTable('dfs://dropped');
  await askNode(
    addresses[0],
    8802,
    `t = table(1..3 as k, 1..3 as v)
database("dfs://levels", VALUE, 1..3, engine="TSDB").createPartitionedTable(t, "t", "k", sortColumns=["k"]).append!(t)`,
  );
});

test('a restore names what was dropped, and its failure offers an undo that works', async () => {
  await succeeds(
    beginAccepting(backup('manual'), { clusterId, mode: 'running', programs: false, note: '' }, admin),
  );
  const input = restore.input.parse({
    clusterId,
    id: (await db().backup.findFirstOrThrow()).id,
    what: ['metadata'],
  });
  expect(Object.keys(questions(await review(restore, input)))).toEqual([
    'RESTORE-LOSES',
    'RESTORE-MOMENTS',
    'RESTORE-AWAY',
  ]);

  await askNode(addresses[0], 8802, `scheduleJob("eod", "eod", now, 03:00m, 2020.01.01, 2099.01.01, 'D')`);
  expect(questions(await review(restore, input))['RESTORE-NEW-JOBS']).toBe('datanode1: eod');
  await askNode(addresses[0], 8802, 'deleteScheduledJob("eod")');

  const gaps = async () =>
    (await review(restore, input)).findings.filter(({ rule }) => /^RESTORE.*UNCHECKED/.test(rule));
  expect(await gaps()).toEqual([]);
  await askNode(
    addresses[0],
    8802,
    'addColumn(loadTable("dfs://dropped", "t"), "w", INT); database("dfs://empty", VALUE, 1..3); 1',
  );
  const lost = questions(await review(restore, input))['RESTORE-NEW-DATA'];
  expect(lost).toContain('dfs://dropped/t: schema changed (w INT added)');
  expect(lost).toContain('dfs://empty');
  await dropTable('dfs://empty');

  // From here on, the backup is one of an earlier release.
  const { runId, name, value } = await db().runObservation.findFirstOrThrow({
    where: { name: baselineName(input.id) },
  });
  const { structure, ...earlier } = value as Snapshot;
  expect(structure.volumes.datanode1).toContainEqual([
    'dfs://kept',
    `${work}/data/datanode1/storage`,
    expect.any(String),
    1,
  ]);
  await saveObservation(runId, name, earlier);
  expect(await gaps()).toMatchObject([{ rule: 'RESTORE-SCHEMAS-UNCHECKED' }]);

  await dropTable('dfs://dropped');
  await onHost(0, `echo 'chunkMetaDir=/opt/dolphindb/other' >> ${work}/config/cluster.cfg`);
  expect((await review(restore, input)).findings.map(({ rule }) => rule)).toContain('BACKUP-PLACES');
  await onHost(0, `sed -i '$d' ${work}/config/cluster.cfg`);

  expect(questions(await review(restore, input))['RESTORE-CHUNKS-GONE']).toMatch(/^dfs:\/\/dropped: /);
  const failed = await ended(await beginAccepting(restore, input, admin));
  const undo = restore.input.parse({ clusterId, ...undoOf(await getRunPlan(failed.id))?.restore });
  expect(failed.error?.remedy?.en).toContain(undo.id);
  expect(questions(await review(restore, undo))).not.toHaveProperty('RESTORE-NEW-DATA');
  await succeeds(beginAccepting(restore, undo, admin));
  expect(await rowsIn('dfs://kept')).toBe(12);
});

test('a rollback asks for whatever changes before the nodes are down, and again if they ran afterwards', async () => {
  await succeeds(beginAccepting(upgrade, { clusterId, packageId: NEXT, method: 'own' }, admin));
  expect(await onHost(0, 'ls /opt/dolphindb/.deck/backups/*/files')).toContain('datanode1.TSDBMeta');
  const input = { clusterId, upgradeId: (await db().upgrade.findFirstOrThrow()).id };
  expect(questions(await review(rollback, input))).toEqual({});
  await onHost(0, `echo 'lanCluster=1' >> ${work}/config/controller.cfg`);
  expect(questions(await review(rollback, input))['RESTORE-EDITS']).toContain(
    'controller.cfg lanCluster: 1 →',
  );

  justBefore(verifyBackup, () => createTable('dfs://early'));
  const runId = await beginAccepting(rollback, input, admin);
  const loses = (name: string) => ({ code: 'ROLLBACK-NEW-DATA', seen: expect.stringContaining(name) });
  expect((await ended(runId)).error).toMatchObject(loses('dfs://early'));
  expect(await db().runStep.count({ where: { runId, stageKey: 'hold', attempt: { gt: 0 } } })).toBe(0);

  justBefore(stopNodesAction, () => appendRows('dfs://kept'));
  await resumeAccepting(runId, admin);
  expect((await ended(runId)).error).toMatchObject(loses('dfs://kept'));
  expect(await rowsIn('dfs://kept')).toBe(24);

  cancelAt(restoreBackup);
  await resumeAccepting(runId, admin);
  expect(await ended(runId)).toMatchObject({ status: 'cancelled' });
  registerAction(restoreBackup);
  await onHost(0, `cd ${work} && setsid sh startController.sh </dev/null >/dev/null 2>&1`);
  await until(() => onController('createUser("late", "kept-secret"); 1').catch(() => false), 'a new user');
  await expect(resumeAccepting(runId, admin)).rejects.toMatchObject({ code: 'ROLLBACK-ANEW' });
  const [open] = (await recordedState(clusterId)).unfinished;
  expect(open).toMatchObject({ kind: 'rollback', run: { resumable: false } });
  expect(Object.keys(open.exits)).toEqual(['repeat', 'close']);
  expect(questions(await review(rollback, input))['RESTORE-ACCOUNTS']).toBe('user late: created');
  await onHost(
    0,
    'p=$(ss -Hltnp sport = :8800 | grep -oPm1 "(?<=pid=)[0-9]+"); kill $p; while [ -e /proc/$p/exe ]; do sleep 0.1; done',
  );
  await expect(resumeAccepting(runId, admin)).rejects.toMatchObject({ code: 'ROLLBACK-ANEW' });

  expect(questions(await review(rollback, input))).toHaveProperty('ROLLBACK-NEW-DATA');
  await succeeds(beginAccepting(rollback, input, admin));
  expect(await rowsIn('dfs://kept')).toBe(12);
});

test('a restore starts a controller that last reached its metadata under another path', async () => {
  await succeeds(
    beginAccepting(backup('manual'), { clusterId, mode: 'running', programs: false, note: '' }, admin),
  );
  const { id } = await db().backup.findFirstOrThrow({ orderBy: { createdAt: 'desc' } });
  await createTable('dfs://later');
  const config = `${work}/config/controller.cfg`;
  await onHost(
    0,
    `ln -s data ${work}/link; cp -p ${config} ${config}.kept; echo dfsMetaDir=${work}/link >>${config}`,
  );
  const restart = restartOperationFor(await resolveCluster(clusterId));
  await succeeds(beginAccepting(restart, { clusterId, aliases: ['controller1'] }, admin));
  await onHost(0, `cat ${config}.kept >${config}; rm ${config}.kept`);
  await succeeds(beginAccepting(restore, restore.input.parse({ clusterId, id, what: ['metadata'] }), admin));
  expect(await rowsIn('dfs://kept')).toBeGreaterThan(0);
});

test('a restore names the chunks that were balanced onto another volume', async () => {
  await succeeds(
    beginAccepting(backup('manual'), { clusterId, mode: 'running', programs: false, note: '' }, admin),
  );
  const { id } = await db().backup.findFirstOrThrow({ orderBy: { createdAt: 'desc' } });
  const moved = async () =>
    questions(await review(restore, restore.input.parse({ clusterId, id, what: ['metadata'] })))[
      'RESTORE-CHUNKS-GONE'
    ];
  await askNode(addresses[0], 8802, 'addVolumes("/opt/dolphindb/second"); 1');
  expect(await moved()).toBeUndefined();
  await onController('rebalanceChunksWithinDataNode("datanode1", true); 1');
  expect(await moved()).toMatch(/on datanode1: \d+ chunks? changed volume .* → \/opt\/dolphindb\/second/);
});
