// @needs hosts=2
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { fault, processesOf } from '@/e2e/support/hosts';
import { getCluster } from '@/lib/cluster/records/queries';
import { startStatus } from '@/lib/monitoring/status/manager';
import { exportCluster } from '@/lib/operations/deploy/file/export';
import { setPassword } from '@/lib/operations/deploy/set-password';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backup } from '@/lib/operations/metadata-backup/operation';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { wireSources } from '@/lib/operations/shared/sources';
import { db } from '@/lib/platform/db/client';
import { registerAction } from '@/lib/runs/registry';
import { startDueBackups } from '@/lib/table-backups/policies/backups';
import { withClient } from '@/lib/testing/client-context';
import { sandboxVersion, zipOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, everywhere, licenceFile } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { dirForFile } from '@/lib/testing/temp-dir';
import { admin, beginAccepting, withWorld } from '@/lib/testing/world';
import { applyFile } from '../apply/main';
import type { ClientCommand } from '../context';
import { createBackup } from '../verbs/create-backup';
import { deploy } from './main';

withWorld(() =>
  everywhere(
    'systemctl stop "ddb*"; cd /etc/systemd/system && rm -rf ddb* *.wants/ddb* /run/systemd/system/ddb* /etc/security/limits.d/*deck*; systemctl daemon-reload',
  ),
);
const dir = dirForFile('defaults-');
const client = withClient();
const [first = '', second = ''] = addresses;
let keys: string[] = [];
let said = '';

beforeAll(async () => {
  wireSources();
  setBackupStore(backupRecords);
  await db().host.deleteMany();
  await startStatus();
  writeFileSync(join(dir, 'secret'), 'sandbox-Ddb-1');
  writeFileSync(join(dir, 'licence'), licenceFile('enterprise'));
  keys = await Promise.all(
    [0, 1].map((at) => onHost(at, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub')),
  );
});

const FILE = `name: prod
package: ${zipOf(sandboxVersion)}
licence: licence
adminPassword: {file: secret}
ssh: {user: ddb, sudo: nopasswd, password: {file: secret}}
hosts: [${first}, ${second}]
computeNodesPerHost: 0
nodeSettings: {maxMemSize: 2}
`;

async function run(command: ClientCommand, text = FILE, exitCode = 0): Promise<string> {
  writeFileSync(join(dir, 'c.yaml'), text);
  const context = client({ fix: true, 'host-key': keys }, 'administrator');
  const code = await command(join(dir, 'c.yaml'), context);
  const output = [...context.stdout, ...context.stderr].join('\n');
  expect(code, output).toBe(exitCode);
  return output;
}
const clusterId = async (): Promise<string> => (await db().cluster.findFirstOrThrow()).id;
const controllerUnit = (): Promise<string> =>
  onHost(0, 'systemctl is-enabled ddbcontroller-opt-dolphindb; true');

test('a run that ends before the password enables no service, and leaves the draft alone', async () => {
  let active = '';
  registerAction({
    ...setPassword,
    async apply() {
      active = await onHost(0, 'systemctl is-active ddbcontroller-opt-dolphindb');
      throw new Error('cut off');
    },
  });
  await run(deploy, FILE, 1).finally(() => registerAction(setPassword));
  expect([active, await controllerUnit()]).toEqual(['active', 'disabled']);
  expect(
    await everywhere('find /etc/systemd/system/multi-user.target.wants -name "ddb*"'),
  ).not.toContainEqual(expect.stringContaining('ddb'));
  const id = await clusterId();
  expect((await getCluster(id)).spec.controllerSettings).not.toHaveProperty('datanodeRestartInterval');
  expect((await backupSettings(id)).enabled).toBe(false);
}, 180_000);

test('a file without options gets daily metadata backups, copied to the second host', async () => {
  said = await run(deploy);
  const id = await clusterId();
  expect(await backupSettings(id)).toMatchObject({ enabled: true, everyHours: 24 });
  const input = { clusterId: id, mode: 'running', programs: false, note: '' } as const;
  expect((await ended(await beginAccepting(backup('scheduled'), input, admin))).status).toBe('succeeded');
  expect(await onHost(1, `ls /opt/dolphindb/.deck/backups/${id}-copies/${first}/1/*`)).toContain(
    'manifest.json',
  );
}, 180_000);

test('the unchanged file and the exported one change nothing', async () => {
  const { file } = await exportCluster(await clusterId(), true);
  const exported = stringify({ ...file, ssh: undefined, adminPassword: undefined });
  const before = await db().auditEntry.count();
  for (const text of [FILE, exported]) for (const command of [deploy, applyFile]) await run(command, text);
  expect(await db().auditEntry.count()).toBe(before);
}, 120_000);

test('the proposed command schedules table backups, which wait for the first table', async () => {
  const [, name = '', directory, node] =
    /deck backups create (\S+) --dir (\S+) --node (\S+)/.exec(said) ?? [];
  expect(await createBackup(name, client({ dir: directory, node }, 'administrator'))).toBe(0);
  const tomorrow = new Date(Date.now() + 25 * 3_600_000);
  await startDueBackups(tomorrow);
  const policy = await db().backupPolicy.findFirstOrThrow();
  expect(policy).toMatchObject({ cron: '0 2 * * *', enabled: true, startError: null });
  expect(Number(policy.nextBackupAt)).toBeGreaterThan(Number(tomorrow));
});

test('the cluster comes back after a reboot', async () => {
  await fault(first, 'stop');
  await fault(first, 'start');
  await expect
    .poll(async () => (await processesOf(first)).length, { timeout: 120_000, interval: 2000 })
    .toBe(3);
}, 180_000);
