// @needs hosts=2

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { killEverything } from '@/e2e/support/hosts';
import { Evaluator } from '@/lib/alerts/evaluator';
import { deploy } from '@/lib/cli/client/deploy/main';
import { getCluster } from '@/lib/cluster/records/queries';
import { isHazard } from '@/lib/core/findings/finding';
import { startStatus } from '@/lib/monitoring/status/manager';
import { wireSources } from '@/lib/operations/shared/sources';
import { db } from '@/lib/platform/db/client';
import { scalar } from '@/lib/protocols/dolphindb/values';
import { registerOperations } from '@/lib/registry/register';
import { startEngine } from '@/lib/runs/boot';
import { registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { stopEngine } from '@/lib/runs/shutdown';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { findPoints } from '@/lib/table-backups/policies/find-points';
import { tableRestore } from '@/lib/table-backups/restore/operation';
import { failed, withClient } from '@/lib/testing/client-context';
import { succeed } from '@/lib/testing/container-cluster';
import { withNode } from '@/lib/testing/data';
import { NO_OPTIONS } from '@/lib/testing/no-options';
import { sandboxVersion, zipOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { addresses, emptyHosts, everywhere, licenceFile } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { skipRehearsal } from '@/lib/testing/table-backups';
import { dirForFile } from '@/lib/testing/temp-dir';
import { admin, beginAccepting, cancelAt } from '@/lib/testing/world';
import { verifyCluster } from '../deploy/verify-cluster';
import { dueClusters } from '../metadata-backup/settings';
import { begin, review } from '../operation';
import { operate } from '../start-stop/operation';
import { deleteCluster } from './delete-cluster';
import { finalizeDestroy } from './finalize';
import { destroy } from './operation';
import { revertDestroy } from './revert';
import { setAside } from './set-aside';

const dir = dirForFile('destroy-');
const account = { user: 'admin', password: 'Destroy-me-1' };
const VOLUME = '/srv/gone/datanode1';
const PROD = `name: prod
hosts: [${addresses.slice(0, 2)}]
computeNodesPerHost: 0
nodeSettings: {volumes: /srv/gone/<ALIAS>, redoLogDir: /srv/gone/redo-<ALIAS>}
options: ${JSON.stringify({ ...NO_OPTIONS, services: true, dedicatedUser: true, metadataBackups: true })}
backupPolicies: [{name: nightly, directory: ${VOLUME}/backups}]`;
const OTHER = `name: other
hosts: [${addresses[0]}]
standalone: true
basePort: 8848
installDir: /opt/dolphindb-2
settings: {volumes: /srv/gone/datanode11}
options: ${JSON.stringify({ ...NO_OPTIONS, services: true })}`;
const USERS = [
  '/opt/dolphindb/notes',
  '/opt/dolphindb/server/mine.dos',
  '/srv/gone/linked/file',
  `${VOLUME}/notes`,
];

withDatabase();
const client = withClient();
let clusterId = '';
let untouched = '';

async function deployFile(text: string, exitCode = 0): Promise<string> {
  const common = `package: ${zipOf(sandboxVersion)}\nlicence: licence\nadminPassword: {file: secret}`;
  writeFileSync(
    join(dir, 'c.yaml'),
    `${text}\n${common}\nssh: {user: root, privateKey: {file: ${process.env.SANDBOX_KEY}}}`,
  );
  const keys = await Promise.all(
    [0, 1].map((at) => onHost(at, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub')),
  );
  const context = client({ 'host-key': keys }, 'administrator');
  expect(await deploy(join(dir, 'c.yaml'), context), [...context.stderr, ...context.stdout].join('\n')).toBe(
    exitCode,
  );
  return (await db().cluster.findFirstOrThrow({ orderBy: { createdAt: 'desc' } })).id;
}

const ask = (script: string): Promise<unknown> =>
  withNode(
    8802,
    async (session) => scalar(await session.run(script, { timeoutMs: 60_000 })),
    addresses[0],
    account,
  );
const sum = async (): Promise<number> => Number(await ask('exec sum(v) from loadTable("dfs://d", "t")'));
const processes = (under: string): string =>
  `find /proc/[0-9]*/exe -maxdepth 0 -lname '${under}/*' 2>/dev/null`;
const stateOf = (installation: string, more: string): Promise<string> =>
  onHost(
    0,
    `${processes(installation)}; find ${installation} ${more} -name '.deck-destroyed-*' -prune -o -printf '%p %i\\n' | sort`,
  );
const others = (): Promise<string> =>
  stateOf('/opt/dolphindb-2', `/srv/gone/datanode11 /etc/systemd/system/*dolphindb-2* ${USERS.join(' ')}`);
const left = (at: number): Promise<string> =>
  onHost(at, `${processes('/opt/dolphindb')}; find /etc/systemd/system -name '*-opt-dolphindb.*'`);

beforeAll(async () => {
  writeFileSync(join(dir, 'secret'), account.password);
  writeFileSync(join(dir, 'licence'), licenceFile('enterprise'));
  await emptyHosts();
  await everywhere('mkdir -p -m 777 /srv/gone /srv/gone/linked');
  await onHost(0, `mkdir ${VOLUME} && mount -t tmpfs disk ${VOLUME}`);
  wireSources();
  registerOperations();
  await startEngine();
  await startStatus();
  clusterId = await deployFile(PROD);
  await onHost(0, 'install -d -o dolphindb /opt/dolphindb-2');
  await deployFile(OTHER);
  await ask(
    't = table(1..12 as k, 1..12 as v)\ndatabase("dfs://d", VALUE, 1..12).createPartitionedTable(t, "t", "k").append!(t)\n1',
  );
  await skipRehearsal(clusterId);
  await succeed(tableBackup, { clusterId, policyId: (await db().backupPolicy.findFirstOrThrow()).id });
  await onHost(
    0,
    `touch ${USERS.join(' ')}; ln -s /srv/gone/linked /opt/dolphindb/server/link; install -d -o dolphindb ${VOLUME}.deck-moved`,
  );
  untouched = await others();
});
afterAll(async () => {
  await stopEngine();
  await emptyHosts();
  await everywhere(`${killEverything}\numount ${VOLUME}; rm -rf /srv/gone; userdel -rf dolphindb; true`);
});

test('the review lists every path with its size, and needs an administrator and the name', async () => {
  const { shown, findings, word } = await review(destroy, { clusterId });
  const fates = Object.fromEntries(
    shown?.paths.flatMap(({ host, path, stays }) =>
      host === addresses[0] ? [[path, stays ?? 'aside']] : [],
    ) ?? [],
  );
  expect(fates).toMatchObject({
    '/opt/dolphindb/server/clusterDemo': 'aside',
    '/opt/dolphindb/server/mine.dos': 'foreign',
    '/opt/dolphindb/server/link': 'link',
    [`${VOLUME}/CHUNKS`]: 'aside',
    [`${VOLUME}.deck-moved`]: 'aside',
    [`${VOLUME}/backups`]: 'backup',
  });
  expect(shown?.paths.filter(({ bytes }) => bytes === null)).toEqual([]);
  expect([word, findings.filter(isHazard)]).toEqual(['prod', []]);
  await expect(begin(destroy, { clusterId }, { accepted: [], routine: true }, admin)).rejects.toMatchObject({
    code: 'DESTROY-CONFIRM',
  });
  await expect(
    client().api.post(`/clusters/${clusterId}/operations/destroy/start`, { consent: { accepted: [], word } }),
  ).rejects.toMatchObject(failed('AUTH-FORBIDDEN'));
});

test('a cancelled run lets nothing start, and only an administrator resumes it', async () => {
  cancelAt(setAside);
  const runId = await beginAccepting(destroy, { clusterId }, admin);
  expect(await ended(runId)).toMatchObject({ status: 'cancelled' });
  registerAction(setAside);
  await expect(review(operate('start'), { clusterId })).rejects.toMatchObject({ code: 'CLUSTER-DESTROYED' });
  expect((await review(finalizeDestroy, { clusterId })).findings).toMatchObject([{ rule: 'DESTROY-STATE' }]);
  await expect(resumeRun({ runId, actor: { ...admin, role: 'operator' } })).rejects.toMatchObject({
    code: 'AUTH-FORBIDDEN',
  });
  await resumeRun({ runId, actor: admin });
  expect(await ended(runId)).toMatchObject({ status: 'succeeded' });
  expect([await left(0), await left(1), await others()]).toEqual(['', '', untouched]);
});

test('a destroyed cluster has no alerts and no schedule', async () => {
  await db().alert.create({
    data: { clusterId, rule: 'node-down', subject: 'a', severity: 'critical', message: {} },
  });
  const evaluator = new Evaluator(() => undefined);
  await evaluator.load();
  await evaluator.dropDestroyed();
  expect(await db().alert.count({ where: { clearedAt: null } })).toBe(0);
  expect(await dueClusters(new Date(Date.now() + 86_400_000))).toEqual([]);
});

test('it comes back with its name, services and rows, also one host at a time', async () => {
  await succeed(revertDestroy, { clusterId, skipHosts: addresses.slice(1, 2) });
  await succeed(revertDestroy, { clusterId });
  await succeed(operate('start'), { clusterId });
  expect(await getCluster(clusterId)).toMatchObject({ name: 'prod', deployed: true });
  expect(await onHost(1, 'systemctl is-active ddbagent-opt-dolphindb')).toBe('active');
  expect(await sum()).toBe(78);
});

test('an unreachable host must be skipped, and is cleared when it returns', async () => {
  const where = { address: addresses[1] };
  await db().host.updateMany({ where, data: { port: 2 } });
  expect((await review(destroy, { clusterId })).findings).toMatchObject([{ rule: 'DESTROY-HOST-SILENT' }]);
  await succeed(destroy, { clusterId, skipHosts: [where.address] });
  await db().host.updateMany({ where, data: { port: 22 } });
  expect(await left(1)).toContain('/proc/');
  await succeed(destroy, { clusterId });
  expect([await left(0), await left(1)]).toEqual(['', '']);
});

test('the same file deploys again, and the second step spares the new cluster and the backups', async () => {
  const next = await deployFile(PROD);
  expect(await ask('existsDatabase("dfs://d")')).toBe(false);
  expect((await review(revertDestroy, { clusterId })).findings).toMatchObject([
    { rule: 'DESTROY-PLACE-TAKEN' },
  ]);
  expect((await review(destroy, { clusterId })).findings).toMatchObject([{ rule: 'DESTROY-STATE' }]);
  const borrowed = '/srv/gone/datanode11/CHUNKS/borrowed';
  for (const [use, end] of [
    [`ln -s ${VOLUME}/.deck-destroyed-*/CHUNKS/d ${borrowed}`, `rm ${borrowed}`],
    [`mount --bind ${VOLUME}/.deck-destroyed-*/CHUNKS/d /mnt`, 'umount /mnt'],
  ]) {
    await onHost(0, use);
    expect
      .soft((await review(finalizeDestroy, { clusterId })).findings)
      .toMatchObject([{ rule: 'DESTROY-IN-USE' }]);
    await onHost(0, end);
  }
  const before = await stateOf('/opt/dolphindb', VOLUME);
  await succeed(finalizeDestroy, { clusterId });
  expect([await stateOf('/opt/dolphindb', VOLUME), await others()]).toEqual([before, untouched]);
  expect(await onHost(0, 'find /opt /srv -name ".deck-destroyed-*"')).toBe('');
  const search = { clusterId: next, nodeAlias: 'datanode1', directory: `${VOLUME}/backups` };
  expect(await findPoints(search, admin)).toMatchObject({ added: 1 });
  await deleteCluster({ id: clusterId, typed: (await getCluster(clusterId)).name }, admin);
  await skipRehearsal(next);
  await succeed(tableRestore, { clusterId: next, pointId: (await db().restorePoint.findFirstOrThrow()).id });
  expect(await sum()).toBe(78);
});

test('a standalone server deploys again after the second step, and a half-finished one spares a server on its binaries', async () => {
  const server = '/opt/dolphindb-2/server';
  const { id } = await db().cluster.findUniqueOrThrow({ where: { name: 'other' } });
  await onHost(0, `touch ${server}/mine.dos`);
  await succeed(destroy, { clusterId: id });
  await succeed(finalizeDestroy, { clusterId: id });
  expect.soft(await onHost(0, `find ${server} /srv/gone/datanode11 -mindepth 1`)).toBe(`${server}/mine.dos`);
  cancelAt(verifyCluster);
  onTestFinished(() => registerAction(verifyCluster));
  const half = await deployFile(OTHER, 1);
  const stranger = await onHost(
    0,
    `cd ${server}; mkdir /srv/gone/x; LD_LIBRARY_PATH=. setsid ./dolphindb -console 0 -home /srv/gone/x -localSite localhost:8858:x >/dev/null 2>&1 </dev/null & echo $!`,
  );
  await succeed(destroy, { clusterId: half });
  expect(await onHost(0, `${processes(server)}; ls -d ${server}/web; ls /srv/gone/datanode11`)).toBe(
    `/proc/${stranger}/exe\n${server}/web`,
  );
});
