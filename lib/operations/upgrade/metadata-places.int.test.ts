// @needs hosts=1

import { describe, expect, test } from 'vitest';
import type { Rule } from '@/e2e/simulator/surprise-rule';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backup } from '@/lib/operations/metadata-backup/operation';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { registerAction } from '@/lib/runs/registry';
import { saveBackupSettings } from '@/lib/table-backups/policies/save-schedule';
import { askNode } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { surprise } from '@/lib/testing/surprises';
import { admin, beginAccepting, deployCluster, giveProgram, withWorld } from '@/lib/testing/world';
import { checkUpgradeHost } from './actions/check-upgrade';
import { continueUpgrade } from './continue';
import { upgrade } from './operation';
import { rollback } from './rollback';

const NEXT = '2.00.12.1';
const data = '/opt/dolphindb/server/clusterDemo/data';
const address = addresses[0] ?? '';
const ROWS = 't = table(1..12 as k)';
let clusterId: string;
let port: number;

const ask = (source: string) => askNode(address, port, source);
const request = () => ({ clusterId, packageId: NEXT, method: 'own' as const });
const back = async () => ({ clusterId, upgradeId: (await db().upgrade.findFirstOrThrow()).id });
const blockers = ({ findings }: { findings: Finding[] }) => findings.filter(forbids).map(({ rule }) => rule);

async function succeeded(runId: string): Promise<void> {
  const { status, error } = await ended(runId);
  expect(status, JSON.stringify(error)).toBe('succeeded');
}

async function deploy(controllers: number, rules: Rule[]): Promise<void> {
  setBackupStore(backupRecords);
  buildPackage(NEXT);
  await surprise(rules, [address]);
  const spec = defaultHaSpec([{ name: 'P1', address }], { controllers, computeNodesPerHost: 0 });
  port = spec.nodes.find(({ role }) => role === 'datanode')?.port ?? 0;
  clusterId = await deployCluster('lab', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  const { fileName, sha256 = null } = packageOf(NEXT);
  await db().package.create({
    data: { id: NEXT, version: NEXT, fileName, sha256, source: 'upload', createdBy: 'anna' },
  });
  await ask(`${ROWS}\ndatabase("dfs://a", VALUE, 1..12).createPartitionedTable(t, "t", "k").append!(t)\n1`);
}

async function writeAndRollBack(): Promise<void> {
  await ask(`${ROWS}\nloadTable("dfs://a", "t").append!(t)\n1`);
  const { findings } = await review(rollback, await back());
  expect(findings.map(({ rule }) => rule)).not.toContain('RESTORE-METADATA-UNSURE');
  await succeeded(await beginAccepting(rollback, await back(), admin));
  expect(await ask('exec count(*) from loadTable("dfs://a", "t")')).toBe(12);
}

describe('with one controller', () => {
  withWorld();
  const book = `${data}/datanode1/storage/book`;
  const name = (alias: string, dir: string) =>
    saveBackupSettings(
      clusterId,
      BackupSettings.parse({ metadataDirs: [{ alias, part: 'chunkMeta', dir }] }),
      admin,
    );

  test('an upgrade is refused until the directory that Deck cannot recognise is named', async () => {
    await deploy(1, [
      { file: '.', to: 'controller1/dfsMeta' },
      { file: 'DFSMetaLog.0', to: 'catalogue.0' },
      { file: 'CHUNK_METADATA', to: 'book' },
      { file: 'editlog.0', to: 'journal.0' },
      { file: 'checkpoint.0', to: 'state.0' },
    ]);
    const scheduled = { clusterId, mode: 'running' as const, programs: false, note: '' };
    expect(blockers(await review(upgrade, request()))).toEqual(['BACKUP-NO-METADATA']);
    expect(blockers(await review(backup('scheduled'), scheduled))).toEqual(['BACKUP-NO-METADATA']);
    await expect(name('controller1', book)).rejects.toMatchObject({ code: 'NOT-FOUND' });
    await name('datanode1', book);
    await succeeded(await beginAccepting(backup('scheduled'), scheduled, admin));
  });

  test('an upgrade looks again before its first stop, and continues with a directory that was named since', async () => {
    const wrong = '/opt/dolphindb/wrong';
    await onHost(0, `mkdir ${wrong} && touch ${wrong}/file`);
    await name('datanode1', wrong);
    registerAction({
      ...checkUpgradeHost,
      apply: async () => void (await onHost(0, `rm ${wrong}/file`)),
    });
    const { error } = await ended(await beginAccepting(upgrade, request(), admin));
    registerAction(checkUpgradeHost);
    expect(error).toMatchObject({ code: 'BACKUP-NO-METADATA' });
    expect(await ask('exec count(*) from loadTable("dfs://a", "t")')).toBe(12);
    await name('datanode1', book);
    await succeeded(await beginAccepting(continueUpgrade, await back(), admin));
  });

  test('a rollback refuses a backup without the DFS metadata', async () => {
    const { backupId } = await db().upgrade.findFirstOrThrow();
    const file = `/opt/dolphindb/.deck/backups/${backupId}/manifest.json`;
    const emptied = `s/("kind":"dfsMeta"[^{]*"entries":)\\[[^]]*\\]/\\1[]/g`;
    await onHost(0, `sed -E -i.whole '${emptied}' ${file}`);
    expect(blockers(await review(rollback, await back()))).toContain('RESTORE-NO-METADATA');
    await onHost(0, `mv ${file}.whole ${file}`);
  });

  test('a rollback brings back the rows, and leaves no newer metadata', async () => {
    const newer = `${data}/controller1/dfsMeta/later.1`;
    await onHost(0, `touch ${newer}`);
    await writeAndRollBack();
    await onHost(0, `test ! -e ${newer}`);
  });
});

describe('with high availability', () => {
  withWorld();

  test('the host alone shows where the metadata is', async () => {
    await deploy(3, [
      { file: 'raft', to: 'dfsRaft' },
      { file: 'CHUNK_METADATA', to: 'CHUNK_META' },
      { file: 'dfsMeta', to: 'catalogue' },
      { fn: 'getConfig', op: 'void' },
    ]);
    await succeeded(await beginAccepting(upgrade, request(), admin));
    await writeAndRollBack();
  });
});
