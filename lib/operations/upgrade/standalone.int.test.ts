// @needs hosts=1

import { beforeAll, expect, test } from 'vitest';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { holdServices } from '@/lib/cluster/rollout/hold';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backup, remove } from '@/lib/operations/metadata-backup/operation';
import { restore } from '@/lib/operations/metadata-backup/restore';
import { restoreBackup } from '@/lib/operations/metadata-backup/restore-backup';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { verify } from '@/lib/operations/metadata-backup/verify-operation';
import { review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { json } from '@/lib/runs/store';
import { askNode } from '@/lib/testing/data';
import { buildPackage, packageOf, sandboxVersion } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { admin, beginAccepting, cancelAt, giveProgram, logOf, withWorld } from '@/lib/testing/world';
import { replacePrograms } from './actions/replace-programs';
import { continueUpgrade } from './continue';
import { upgrade } from './operation';
import { rollback } from './rollback';

const NEXT = '2.00.12.1';
const dir = '/opt/dolphindb';
let clusterId: string;

const ask = (source: string, port = 8848) => askNode(addresses[0], port, source);
const rows = async () => Number(await ask('exec count(*) from loadTable("dfs://a", "t")'));
const inServer = async (line: string) => (await onHost(0, `cd ${dir}/server && ${line}`)).trim();
const request = () => ({ clusterId, packageId: NEXT, method: 'own' as const });
const blockers = async () =>
  (await review(upgrade, request())).findings
    .filter(({ severity, accept }) => severity === 'error' && !accept)
    .map(({ rule }) => rule);

async function succeeded(runId: string): Promise<void> {
  const { status, error } = await ended(runId);
  expect(status, JSON.stringify(error)).toBe('succeeded');
}

withWorld();
beforeAll(async () => {
  setBackupStore(backupRecords);
  buildPackage(NEXT);
  clusterId = await deployStandalone();
  await giveProgram(clusterId);
  const { fileName, sha256 = null } = packageOf(NEXT);
  await db().package.create({
    data: { id: NEXT, version: NEXT, fileName, sha256, source: 'upload', createdBy: 'anna' },
  });
  await ask(
    't = table(1..12 as k)\ndatabase("dfs://a", VALUE, 1..12).createPartitionedTable(t, "t", "k").append!(t)\n1',
  );
});

test('a scheduled backup brings back lost metadata, and none is taken without it', async () => {
  const input = { clusterId, mode: 'running' as const, programs: false, note: '' };
  await inServer('echo "// one" > startup.dos');
  await succeeded(await beginAccepting(backup('scheduled'), input, admin));
  const { id, places } = await db().backup.findFirstOrThrow();
  await succeeded(await beginAccepting(verify, { clusterId, id, how: 'proof' }, admin));
  await inServer('rm -r local8848/storage/CHUNK_METADATA startup.dos');
  const { findings } = await review(backup('manual'), { ...input, mode: 'stop' });
  expect(findings.map(({ rule }) => rule)).toContain('BACKUP-NO-METADATA');
  await succeeded(
    await beginAccepting(
      restore,
      restore.input.parse({ clusterId, id, what: ['metadata', 'configuration'] }),
      admin,
    ),
  );
  expect(await rows()).toBe(12);
  expect(await inServer('test -s local8848/storage/CHUNK_METADATA/editlog.0 && cat startup.dos')).toBe(
    '// one',
  );
  await succeeded(await beginAccepting(remove, { clusterId, id }, admin));
  expect(await db().backup.count({ where: { id } })).toBe(0);
  await onHost(0, `test ! -e ${places[0].path}`);
});

test('an upgrade is refused for other methods, and while something shares the binaries', async () => {
  for (const method of ['rolling', 'script-offline', 'script-online'] as const)
    await expect(review(upgrade, { ...request(), method })).rejects.toMatchObject({ code: 'UPGRADE-METHOD' });
  const pid = await inServer(
    '{ setsid ./dolphindb -console 0 -mode single -localSite localhost:8900:second </dev/null >/dev/null 2>&1 & echo $!; }',
  );
  await until(() => ask('1', 8900).catch(() => false), 'the second server');
  expect(await blockers()).toEqual(['LAUNCH-BYSTANDER']);
  await inServer(`kill ${pid}`);
  await until(async () => (await inServer(`readlink /proc/${pid}/exe || true`)) === '', 'its exit');
  const { spec } = await db().cluster.findUniqueOrThrow({ where: { id: clusterId } });
  const { id } = await db().cluster.create({
    data: { name: 'second', installDir: dir, spec: json(spec), createdBy: 'anna', deployedAt: new Date() },
  });
  await db().installation.create({ data: { clusterId: id, hostId: `host-${addresses[0]}`, number: 1, dir } });
  expect(await blockers()).toContain('UPGRADE-SHARED-BINARIES');
  await db().cluster.delete({ where: { id } });
});

test('an upgrade whose unpacked package is deleted stops nothing', async () => {
  const pid = () => inServer('ss -Hltnp sport = :8848 | grep -oPm1 "(?<=pid=)[0-9]+"');
  const before = await pid();
  registerAction({
    ...holdServices,
    async apply(ctx, args) {
      await inServer('rm -r ../.deck/upgrade/server');
      await holdServices.apply(ctx, args);
    },
    check: undefined,
  });
  const { error } = await ended(await beginAccepting(upgrade, request(), admin));
  registerAction(holdServices);
  expect([error?.code, await pid()]).toEqual(['UPGRADE-NOT-STAGED', before]);
  const input = { clusterId, upgradeId: (await db().upgrade.findFirstOrThrow()).id };
  expect((await recordedState(clusterId)).unfinished).toMatchObject([
    { run: { resumable: false }, exits: { finish: { operation: 'continue-upgrade' } } },
  ]);
  await succeeded(await beginAccepting(continueUpgrade, input, admin));
  expect(await ask('version()')).toContain(NEXT);
  await succeeded(await beginAccepting(rollback, input, admin));
  await db().upgrade.deleteMany();
});

test('an interrupted upgrade and its rollback keep the rows and all files that are not the package’s', async () => {
  const plant = (name: string) =>
    inServer(
      `for d in . modules plugins/mysql exports second/storage; do mkdir -p $d && echo planted-${name} | tee $d/both > $d/${name}; done`,
    );
  // Every upgrade saves small modules in `edited-VERSION`, in case the new package has one of the same name.
  const planted = () =>
    inServer(
      '{ grep -rl --exclude-dir="edited-*" ^planted- ..; find second -type f; } | sort | xargs stat -c "%n %i %z"',
    );
  await plant('before');
  const before = await planted();
  cancelAt(replacePrograms);
  const runId = await beginAccepting(upgrade, request(), admin);
  expect((await ended(runId)).status).toBe('cancelled');
  registerAction(replacePrograms);
  await resumeRun({ runId, actor: admin });
  await succeeded(runId);
  expect(await ask('version()')).toContain(NEXT);
  expect(await logOf(runId)).toContain('read from dfs://a');
  expect(await planted()).toBe(before);

  await plant('after');
  const after = await planted();
  const input = { clusterId, upgradeId: (await db().upgrade.findFirstOrThrow()).id };
  cancelAt(restoreBackup);
  const cancelled = await beginAccepting(rollback, input, admin);
  expect((await ended(cancelled)).status).toBe('cancelled');
  registerAction(restoreBackup);
  await inServer('setsid sh startSingle.sh </dev/null >/dev/null 2>&1');
  await until(() => rows().catch(() => false), 'the server that was started by hand');
  await ask('loadTable("dfs://a", "t").append!(table(1..12 as k))\n1');
  await inServer(
    'p=$(ss -Hltnp sport = :8848 | grep -oPm1 "(?<=pid=)[0-9]+"); kill $p; while [ -e /proc/$p/exe ]; do sleep 0.1; done',
  );
  await resumeRun({ runId: cancelled, actor: admin });
  expect((await ended(cancelled)).error).toMatchObject({ code: 'ROLLBACK-ANEW' });
  const { findings } = await review(rollback, input);
  expect(findings).toContainEqual(expect.objectContaining({ rule: 'ROLLBACK-NEW-DATA', accept: 'word' }));
  const back = await beginAccepting(rollback, input, admin);
  await succeeded(back);
  expect(await ask('version()')).toContain(sandboxVersion);
  expect(await rows()).toBe(12);
  expect(await planted()).toBe(after);
  expect(`${await logOf(runId)}\n${await logOf(back)}`).not.toMatch(/leader|controller|agent|replica/i);
});
