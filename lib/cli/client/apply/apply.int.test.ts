import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { startNodesAction } from '@/lib/cluster/rollout/start-nodes';
import type { RoleName } from '@/lib/core/access/roles';
import { startStatus } from '@/lib/monitoring/status/manager';
import { exportCluster } from '@/lib/operations/deploy/file/export';
import { wireSources } from '@/lib/operations/shared/sources';
import { db } from '@/lib/platform/db/client';
import { registerAction } from '@/lib/runs/registry';
import { withClient } from '@/lib/testing/client-context';
import { sandboxVersion, zipOf } from '@/lib/testing/packages';
import { addresses, everywhere, licenceFile } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { dirForFile } from '@/lib/testing/temp-dir';
import { withWorld } from '@/lib/testing/world';
import type { Flags } from '../../usage';
import type { ClientCommand } from '../context';
import { Failure } from '../failure';
import { addNodes } from '../verbs/add-nodes';
import { moveNodes, removeNodes, setPort } from '../verbs/edit-nodes';
import { enableHa } from '../verbs/enable-ha';
import { applyFile } from './main';

withWorld(() =>
  everywhere(
    'systemctl stop "ddb*"; cd /etc/systemd/system && rm -rf ddb* *.wants/ddb* /run/systemd/system/ddb*; systemctl daemon-reload',
  ),
);
beforeAll(async () => {
  wireSources();
  await db().host.deleteMany();
  await startStatus();
});
const dir = dirForFile('apply-');
writeFileSync(join(dir, 'secret'), 'sandbox-Ddb-1');
writeFileSync(join(dir, 'enterprise'), licenceFile('enterprise'));
const client = withClient();

let file = `name: prod
environment: staging
package: ${zipOf(sandboxVersion)}
adminPassword: {file: secret}
ssh: {user: ddb, sudo: nopasswd, password: {file: secret}}
hosts: [${addresses[0]}]
computeNodesPerHost: 0
options: {services: false, metadataBackups: false, autoRestart: false, limits: false, dedicatedUser: true}
backupPolicies: [{name: nightly, directory: /home/ddb/backup, keepDaily: 9}]
controllerSettings: {dfsReplicationFactor: 1, dfsReplicaReliabilityLevel: 2}
nodeSettings:
  maxMemSize: 2
  maxConnections: 300
`;
const edit = (from: string | RegExp, to: string): void => {
  file = file.replace(from, to);
};
const CONFIRMED: Flags = { confirm: 'prod', accept: ['OPERATE-AWAY', 'OPERATE-LEADER'] };
const clusterCfg = (): Promise<string> =>
  onHost(0, 'cat /opt/dolphindb/server/clusterDemo/config/cluster.cfg');
const keyOf = (host: number): Promise<string> =>
  onHost(host, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub');
const clusterId = async (): Promise<string> => (await db().cluster.findFirstOrThrow()).id;

/** Expects an exit code, and returns the output and the kinds of the new runs. */
async function apply(exitCode: number, flags: Flags = {}, text = file, role: RoleName = 'administrator') {
  writeFileSync(join(dir, 'c.yaml'), text);
  const skip = await db().run.count();
  const context = client(flags, role);
  const code = await applyFile(join(dir, 'c.yaml'), context).catch((error: unknown) => {
    if (!(error instanceof Failure)) throw error;
    context.out.problem(error.problem);
    return error.exitCode;
  });
  const said = [...context.stdout, ...context.stderr].join('\n');
  expect(code, said).toBe(exitCode);
  const runs = await db().run.findMany({ orderBy: { createdAt: 'asc' }, skip });
  return { said, runs: runs.map(({ kind }) => kind) };
}

test('a missing cluster is deployed, and its export omits the option that had nothing to do', async () => {
  expect((await apply(0, { fix: true, 'host-key': [await keyOf(0)] })).runs).toEqual(['deploy']);
  expect((await apply(0)).runs).toEqual([]);
  expect((await exportCluster(await clusterId(), true)).file.options).toEqual({
    services: false,
    autoRestart: false,
    limits: false,
    metadataBackups: false,
  });
});

test('a dry run, a low role and a fault in a later step change nothing', async () => {
  const edited = file.replace(': 300', ': 400').replace('keepDaily: 9', 'keepDaily: 10');
  const before = await db().auditEntry.count();
  expect((await apply(0, { 'dry-run': true }, edited)).said).toMatch(
    /1\. Change param.*300 → 400.*2\. Change backup/s,
  );
  expect((await apply(3, CONFIRMED, edited, 'operator')).said).toContain('APPLY-ROLE');
  const taken = `${edited}extraNodes: [{alias: more, role: computenode, host: P1, port: 8800}]`;
  expect((await apply(3, CONFIRMED, taken)).said).toContain('8800');
  expect(await db().auditEntry.count()).toBe(before);
});

test('the environment is deployed, changed by an administrator, exported, and kept without its key', async () => {
  const edited = file.replace('staging', 'production');
  expect((await apply(0, { 'dry-run': true }, edited)).said).toMatch(
    /Plan for prod \[staging\].*environment: staging → production/s,
  );
  expect((await apply(3, {}, edited, 'operator')).said).toContain('APPLY-ROLE');
  expect((await apply(0, {}, edited)).runs).toEqual([]);
  edit('environment: staging\n', '');
  expect((await apply(0)).said).toContain('nothing was left to change');
  expect((await exportCluster(await clusterId(), true)).file.environment).toBe('production');
});

test('parameters that are saved but not loaded get their restart', async () => {
  edit(': 300', ': 400');
  expect((await apply(0, { restart: 'later' })).runs).toEqual(['configure']);
  expect((await apply(0, CONFIRMED)).runs).toEqual(['rolling-restart']);
  expect(await db().restartMark.count()).toBe(0);
});

test('a corrected file replaces the value of a failed run, and starts the node that it left stopped', async () => {
  registerAction({ ...startNodesAction, apply: () => Promise.reject(new Error('the node exits')) });
  await apply(1, CONFIRMED, file.replace(': 400', ': 401')).finally(() => registerAction(startNodesAction));
  expect((await apply(0, CONFIRMED)).runs).toEqual(['configure', 'start']);
  expect(await clusterCfg()).toContain('maxConnections=400');
});

test('a host joins after the larger licence, and its node starts on its own volume', async () => {
  edit(/hosts: .*/, `hosts: [${addresses[0]}, ${addresses[1]}]\nlicence: enterprise`);
  edit('services: false, metadataBackups: false', 'services: true, metadataBackups: true');
  file +=
    '  datanode2.volumes: /opt/dolphindb/own\n  more.workerNum: 2\nextraNodes: [{alias: more, role: computenode, host: P2}]\n';
  const { runs } = await apply(0, { ...CONFIRMED, fix: true, 'host-key': [await keyOf(1)] });
  expect(runs).toEqual(['licence', 'setup', 'services-install']);
  expect(await onHost(1, 'ls /opt/dolphindb')).toContain('own');
  expect(await onHost(1, 'systemctl is-enabled ddbagent-opt-dolphindb')).toBe('enabled');
});

test('each removal needs its name, and no flag takes a volume away', async () => {
  const remove = ['nodeSettings.datanode2.volumes'];
  expect((await apply(3, { ...CONFIRMED, remove }, file.replace(/.*volumes.*\n/, ''))).said).toContain(
    'APPLY-PATH',
  );
  const older = file;
  edit(/ {2}more.workerNum.*/s, '');
  edit('keepDaily: 9', 'keepDaily: 2');
  expect(await apply(3, { ...CONFIRMED, remove: ['more'] })).toEqual({
    said: expect.stringContaining('--remove backupPolicies.nightly.keepDaily'),
    runs: [],
  });
  await apply(0, { ...CONFIRMED, remove: ['more', 'backupPolicies.nightly.keepDaily'] });
  expect(await clusterCfg()).not.toContain('more.');
  expect((await apply(3, CONFIRMED, older)).said).toContain('--accept APPLY-NODE-REMOVED');
});

test('a repeat makes no second request, and continues after each approval', async () => {
  const path = `/clusters/${await clusterId()}`;
  await client({}, 'administrator').api.post(`${path}/change-control`, { approval: true });
  edit(/maxConnections: .*/, 'maxConnections: 500');
  edit('keepDaily: 2', 'keepDaily: 2, cron: "0 3 * * *"');
  for (const operation of ['configure', 'backup-policy']) {
    await apply(4, { restart: 'later' });
    await apply(4, { restart: 'later' });
    const pending = await db().changeRequest.findMany({ where: { state: 'pending' } });
    expect(pending).toMatchObject([{ operation }]);
    await client().api.post(`${path}/requests/${pending[0]?.id}/approve`);
  }
  await apply(0, { restart: 'later' });
  expect(await clusterCfg()).toContain('maxConnections=500');
  expect(await db().backupPolicy.findMany()).toMatchObject([{ cron: '0 3 * * *' }]);
});

test('the node commands add a host with its agent, change a port, move a node and remove it', async () => {
  const path = `/clusters/${await clusterId()}`;
  await db().changePolicy.deleteMany();
  const deck = async (command: ClientCommand, words: string[], flags: Flags = {}): Promise<string> => {
    const context = { ...client({ confirm: 'prod', ...flags }, 'administrator'), args: ['prod', ...words] };
    const code = await command('prod', context).catch((error: unknown) => error);
    const said = [...context.stdout, ...context.stderr].join('\n');
    expect(code, said).toBe(0);
    return said;
  };
  const listed = (): Promise<string> =>
    onHost(0, 'cat /opt/dolphindb/server/clusterDemo/config/cluster.nodes');
  const [, second = '', third = ''] = addresses;
  const login = { 'ssh-user': 'ddb', 'ssh-password-file': join(dir, 'secret'), sudo: 'nopasswd' };

  await deck(addNodes, [third], { ...login, 'host-key': [await keyOf(2)] });
  expect(await listed()).toContain(`${third}:8801:agent3,agent`);
  expect(await listed()).toContain(`${third}:8802:datanode3,datanode`);
  await deck(setPort, ['datanode3', '8812']);
  await deck(moveNodes, ['datanode3', 'P2']);
  expect(await listed()).toContain(`${second}:8812:datanode3,datanode`);
  await deck(removeNodes, ['datanode3', 'agent3']);
  expect(await listed()).not.toMatch(/datanode3|agent3/);
  expect(await client().api.get(`${path}/scaling`)).toMatchObject({ candidates: [{ address: third }] });

  // The sandbox's usual version cannot switch to high availability.
  await db().package.updateMany({ data: { version: '2.00.13.5' } });
  expect(await deck(enableHa, ['P2', third], { 'dry-run': true, rehearse: true })).toContain('Rehearse high');
});
