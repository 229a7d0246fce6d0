// @needs hosts=1

import { beforeAll, expect, test } from 'vitest';
import { lastApplied } from '@/lib/cluster/revisions/store';
import { configView } from '@/lib/cluster/revisions/view';
import { addLicence } from '@/lib/inventory/licences/licences';
import { db } from '@/lib/platform/db/client';
import { askNode } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, licenceFile } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { admin, beginAccepting, logOf, withWorld } from '@/lib/testing/world';
import { configure } from '../configure/operation';
import { licence } from '../licence/operation';
import { setBackupStore } from '../metadata-backup/backup-store';
import { backup } from '../metadata-backup/operation';
import { restore } from '../metadata-backup/restore';
import { backupRecords } from '../metadata-backup/store';
import { dryRun, review } from '../operation';
import { rebalance } from '../replicas/rebalance';
import { operate } from './operation';

withWorld();
let clusterId = '';
beforeAll(async () => {
  clusterId = await deployStandalone();
  await deployStandalone({ name: 'neighbour', dir: '/opt/dolphindb2', port: 8858 });
});

const pidAt = async (port: number) => /pid=(\d+)/.exec(await onHost(0, `ss -ltnp 'sport = ${port}'`))?.[1];
async function run(verb: 'start' | 'stop' | 'restart', aliases?: string[]) {
  const id = await beginAccepting(operate(verb), { clusterId, aliases }, admin);
  const { status, error } = await ended(id);
  expect({ status, error }).toMatchObject({ status: 'succeeded' });
  return logOf(id);
}

test('a restart is reviewed as downtime, keeps the rows and leaves a neighbour alone', async () => {
  await askNode(
    addresses[0],
    8848,
    't = table(1..12 as k)\ndatabase("dfs://a", VALUE, 1..12).createPartitionedTable(t, "t", "k").append!(t)\n1',
  );
  const own = await pidAt(8848);
  const other = await pidAt(8858);
  const { findings } = await review(operate('restart'), { clusterId, aliases: ['local8848'] });
  expect(findings.map(({ rule, accept }) => [rule, accept])).toEqual([['OPERATE-DOWNTIME', 'word']]);
  const preview = JSON.stringify(await dryRun(operate('restart'), { clusterId }));
  expect(preview + (await run('restart', ['local8848']))).not.toMatch(/leader|agent|replica|控制节点/i);
  expect(await pidAt(8848)).not.toBe(own);
  await run('stop');
  expect(await pidAt(8848)).toBeUndefined();
  await run('start');
  expect(Number(await askNode(addresses[0], 8848, 'exec count(*) from loadTable("dfs://a", "t")'))).toBe(12);
  expect(await pidAt(8858)).toBe(other);
});

test('operations that need several nodes are refused', async () => {
  const refused = { code: 'LAYOUT-UNSUPPORTED' };
  await expect(review(operate('rolling-restart'), { clusterId })).rejects.toMatchObject(refused);
  await expect(review(rebalance, { clusterId })).rejects.toMatchObject(refused);
});

test.each([
  ['s/:local8848/:other/', 'CONFIG-IDENTITY'],
  ['s/:8848:/:8700:/', 'CONFIG-IDENTITY'],
  ['$a dfsMetaDir=/srv/meta', 'START-DATA-MISSING'],
  ['$a volumes=/srv/new', 'START-DATA-MISSING'],
])('after the edit %s of dolphindb.cfg on the host, a restart meets %s', async (edit, rule) => {
  const file = '/opt/dolphindb/server/dolphindb.cfg';
  await lastApplied(clusterId);
  await onHost(0, `sed -i.old '${edit}' ${file}`);
  const { findings } = await review(operate('restart'), { clusterId });
  await onHost(0, `mv ${file}.old ${file}`);
  expect(findings).toContainEqual(expect.objectContaining({ rule, severity: 'error' }));
});

const server = '/opt/dolphindb/server';

test('a file that a second server reads gets no new data directory, and other changes ask first', async () => {
  async function adding(line: string) {
    const documents = (await configView(clusterId, { fresh: true })).documents.map(({ key, text, hash }) => ({
      key,
      text: `${text}${line}\n`,
      baseHash: hash,
    }));
    const { findings } = await review(configure, {
      clusterId,
      documents,
      note: '',
      restart: 'later',
      online: false,
    });
    return findings.find(({ rule }) => rule === 'CONFIG-SHARED-FILE')?.severity;
  }
  const licenceId = await addLicence({ fileName: 'dolphindb.lic', bytes: licenceFile('enterprise') }, admin);
  const licenceRules = async () =>
    (await review(licence, { clusterId, licenceId, restart: 'full' })).findings.map(({ rule }) => rule);
  expect(await licenceRules()).not.toContain('LICENCE-SHARED');
  const disk = `volumes=${server}/local8848/storage,/srv/disk2`;
  expect(await adding(disk)).toBeUndefined();
  await onHost(
    0,
    `cd ${server} && setsid -f ./dolphindb -console 0 -mode single -localSite localhost:8900:b </dev/null >/dev/null 2>&1`,
  );
  const pid = await until(() => pidAt(8900), 'the second server');
  expect([await adding(disk), await adding('maxLogSize=500')]).toEqual(['error', 'warning']);
  expect(await licenceRules()).toContain('LICENCE-SHARED');
  await onHost(0, `kill -9 ${pid}`);
});

test.skipIf(process.env.SANDBOX_LEVEL !== '1')(
  'a restart asks if the server’s unit has gained an option',
  async () => {
    const file = '/etc/systemd/system/solo.service';
    const unit = `[Service]\nWorkingDirectory=${server}\nExecStart=${server}/dolphindb -console 0 -mode single`;
    const rules = async () =>
      (await review(operate('restart'), { clusterId })).findings.map(({ rule }) => rule);
    await run('stop');
    await onHost(0, `echo '${unit}' > ${file} && systemctl daemon-reload && systemctl start solo`);
    try {
      await until(() => pidAt(8848), 'the server');
      expect(await rules()).not.toContain('LAUNCH-OPTIONS');
      await onHost(0, `echo '${unit} -volumes /srv/v2' > ${file} && systemctl daemon-reload`);
      expect(await rules()).toContain('LAUNCH-OPTIONS');
    } finally {
      await onHost(0, `systemctl stop solo; rm ${file}; systemctl daemon-reload`);
    }
    await run('start');
  },
);

test('a backup from before the data moved is not restored', async () => {
  setBackupStore(backupRecords);
  await ended(
    await beginAccepting(backup('manual'), { clusterId, mode: 'running', programs: false, note: '' }, admin),
  );
  const { id } = await db().backup.findFirstOrThrow();
  const input = restore.input.parse({ clusterId, id, what: ['configuration'] });
  const rules = async () => (await review(restore, input)).findings.map(({ rule }) => rule);
  expect(await rules()).not.toContain('RESTORE-STORAGE-MOVED');
  await onHost(0, `echo volumes=/srv/moved >> ${server}/dolphindb.cfg`);
  // While the data has not moved, the restore repairs the edit.
  expect(await rules()).not.toContain('RESTORE-STORAGE-MOVED');
  await run('stop');
  await onHost(
    0,
    `rm -rf /srv/moved; mv ${server}/local8848/storage /srv/moved; ln -s /srv/moved ${server}/local8848/storage`,
  );
  expect((await review(operate('start'), { clusterId })).findings).toEqual([]);
  await run('start');
  await onHost(0, `rm ${server}/local8848/storage`);
  const found = await rules();
  await onHost(0, 'rm -r /srv/moved');
  expect(found).toContain('RESTORE-STORAGE-MOVED');
});
