import { afterAll, expect, onTestFinished, test } from 'vitest';
import { killEverything, onHost } from '@/e2e/support/hosts';
import { getCluster } from '@/lib/cluster/records/queries';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { forgetDedicatedUsers } from '@/lib/inventory/hosts/dedicated-user';
import { targetFor } from '@/lib/inventory/hosts/target';
import { deleteCluster } from '@/lib/operations/destroy/delete-cluster';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { review } from '@/lib/operations/operation';
import { nodes } from '@/lib/operations/scaling/operation';
import { checkBoot } from '@/lib/operations/services/boot-check';
import { db } from '@/lib/platform/db/client';
import { registerAction } from '@/lib/runs/registry';
import { saveBackupSettings } from '@/lib/table-backups/policies/save-schedule';
import { NO_OPTIONS } from '@/lib/testing/no-options';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, deployInput, everywhere } from '@/lib/testing/sandbox';
import {
  admin,
  beginAccepting,
  giveProgram,
  storeDraft,
  storeLicence,
  withNodesWorld,
} from '@/lib/testing/world';
import { compareCluster } from '../file/compare';
import { exportCluster } from '../file/export';
import { deploy } from '../operation';
import { unpackPackage } from '../unpack-package';
import { dedicateUser } from './actions';

withNodesWorld();
afterAll(() =>
  everywhere(
    `${killEverything}\nrm -rf /srv/ready* /etc/security/limits.d/*deck*; userdel -rf dolphindb; true`,
  ),
);

const [first = '', second = '', third = ''] = addresses;
const base = defaultHaSpec([{ name: 'P1', address: first }], { ha: false, computeNodesPerHost: 0 });
const spec = {
  ...base,
  nodeSettings: [...base.nodeSettings, { name: 'volumes', value: '/srv/ready/<ALIAS>' }],
};
const usersOn = (address: string): Promise<string> =>
  onHost(address, `find /proc/[0-9]*/exe -maxdepth 0 -lname '*/dolphindb' -printf '%u\\n' | sort -u`);
let clusterId = '';

async function succeeds(runId: Promise<string>): Promise<void> {
  const { status, error } = await ended(await runId);
  expect(status, JSON.stringify(error)).toBe('succeeded');
}

async function bootFindings(id: string): Promise<unknown> {
  await checkBoot(id);
  return (await db().serviceCheck.findUniqueOrThrow({ where: { clusterId: id } })).report;
}

async function standalone(name: string, dir: string, port: number, settings = {}): Promise<string> {
  const id = await storeDraft(
    name,
    dir,
    standaloneSpec({ name: 'P1', address: third }, port, { maxMemSize: '4', ...settings }),
  );
  const data = { packageId: deployInput().package.id, licenceId: await storeLicence() };
  return (await db().cluster.update({ where: { id }, data })).id;
}

test('the options apply after earlier steps have written the files as root', async () => {
  clusterId = await storeDraft('ready', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  await succeeds(beginAccepting(deploy, { clusterId, until: 'configuration' }, admin));
  await succeeds(beginAccepting(deploy, { clusterId, until: 'start' }, admin));
  expect(await usersOn(first)).toBe('dolphindb');
  expect(await onHost(first, 'find /opt/dolphindb /srv/ready ! -user dolphindb')).toBe('');
  expect(await onHost(first, 'systemctl is-active ddbagent-opt-dolphindb')).toBe('active');
  expect(await bootFindings(clusterId)).toMatchObject({ findings: [], unread: [] });
  expect((await targetFor(`host-${second}`)).workAs, 'another host of the credential').toBeUndefined();
});

test('the open files limit is raised as far as the host allows', async () => {
  const limits = await onHost(first, "runuser -u dolphindb -- sh -c 'ulimit -Sn; ulimit -Hn'");
  const [soft, hard] = limits.split('\n').map(Number);
  expect(soft).toBeGreaterThanOrEqual(Math.min(hard, 102_400));
});

test('the exported options match, until the schedule is turned off', async () => {
  const { options } = (await exportCluster(clusterId, true)).file;
  // This version has no settings for log retention.
  expect(options).toEqual({
    services: true,
    autoRestart: true,
    limits: true,
    dedicatedUser: true,
    metadataBackups: true,
  });
  const differences = async () =>
    (await compareCluster(clusterId, { spec, fit: [], options }, admin)).differences;
  expect(await differences()).toEqual([]);
  const settings = { ...(await backupSettings(clusterId)), enabled: false, baseDir: '/srv/ready-backups' };
  await saveBackupSettings(clusterId, settings, admin);
  expect(await differences()).toEqual([
    { field: 'options.metadataBackups', wanted: 'true', actual: 'false' },
  ]);
  expect(await onHost(first, 'stat -c %U /srv/ready-backups')).toBe('dolphindb');
  await saveBackupSettings(clusterId, { ...settings, baseDir: '/etc/ready' }, admin);
  expect(await onHost(first, 'find /etc -maxdepth 1 -name ready')).toBe('');
});

const joining = () =>
  nodes.input.parse({
    clusterId,
    hosts: [{ name: 'P2', address: second }],
    add: [
      { alias: 'agent2', role: 'agent', host: second, port: 8801 },
      { alias: 'datanode2', role: 'datanode', host: second, port: 8802 },
    ],
    remove: [],
    start: true,
    restart: 'later',
    note: '',
  });

async function revertAfter(action): Promise<void> {
  const apply = (ctx, args) => action.apply(ctx, args).then(() => Promise.reject(new Error('cut off')));
  registerAction({ ...action, apply });
  const cut = await beginAccepting(nodes, joining(), admin)
    .then((id) => ended(id))
    .finally(() => registerAction(action));
  expect(cut.status).toBe('failed');
  const revert = { ...joining(), undoes: cut.id };
  expect(JSON.stringify((await review(nodes, revert)).stages)).not.toMatch(/stop/i);
  await succeeds(beginAccepting(nodes, revert, admin));
}

test('a join that has only set up the user is reverted without a stop, and can be repeated', async () => {
  onTestFinished(async () => {
    await forgetDedicatedUsers(db(), [`host-${second}`]);
    await onHost(second, 'rm -rf /opt/dolphindb /srv/ready*; userdel -rf dolphindb; true');
  });
  await revertAfter(dedicateUser);
  await onHost(second, 'rm -rf /opt/dolphindb');
  await revertAfter(unpackPackage);
  expect(await onHost(second, 'stat -c %U /opt/dolphindb/server/dolphindb')).toBe('dolphindb');
});

test('a host that joins gets the user and the services', async () => {
  const { findings, summary } = await review(nodes, joining());
  expect(findings.map(({ rule }) => rule)).not.toContain('LAUNCH-OTHER-USER');
  expect(summary.details.map(({ text }) => text.en)).toEqual([
    expect.stringContaining('the loss of 1 host can stop reads and writes'),
    `The nodes on ${second} run as dolphindb.`,
    'systemd starts agent2 at boot.',
  ]);
  await succeeds(beginAccepting(nodes, joining(), admin));
  expect((await getCluster(clusterId)).hosts).toBe(2);
  expect(await usersOn(second)).toBe('dolphindb');
  expect(await bootFindings(clusterId)).toMatchObject({ findings: [] });
});

test.each([
  ['/root/ddb', {}, '/root on'],
  ['/opt/dolphindb', { logFile: '/var/log/ddb.log' }, '/var/log on'],
  ['/opt/dolphindb', { volumes: '/etc/ready' }, '/etc on'],
])('%s with %o is not given to a new user', async (dir, settings, why) => {
  const id = await standalone('closed', dir, 8848, settings);
  const { findings } = await review(deploy, {
    clusterId: id,
    until: 'start',
    options: { dedicatedUser: true },
  });
  await deleteCluster({ id, typed: 'closed' }, admin);
  expect(findings).toMatchObject([
    { rule: 'DEPLOY-OPTION', message: { en: expect.stringContaining(why) } },
    { rule: 'DEPLOY-PASSWORD', severity: 'info' },
  ]);
});

test('a standalone server beside one that runs as root gets its service, and leaves the user alone', async () => {
  const old = await standalone('old', '/opt/dolphindb', 8848);
  await succeeds(beginAccepting(deploy, { clusterId: old, until: 'start', options: NO_OPTIONS }, admin));
  const id = await standalone('new', '/opt/dolphindb-2', 8858);
  await succeeds(beginAccepting(deploy, { clusterId: id, until: 'start' }, admin));
  expect(await usersOn(third)).toBe('root');
  expect(await bootFindings(id)).toMatchObject({ findings: [] });
  expect((await exportCluster(old, true)).file.options).toEqual({
    services: false,
    limits: false,
    dedicatedUser: false,
    metadataBackups: false,
  });
});

test('a host without clusters is worked on as its login again', async () => {
  await deleteCluster({ id: clusterId, typed: 'ready' }, admin);
  expect((await targetFor(`host-${first}`)).workAs).toBeUndefined();
});
