import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import type { Draft } from '@/lib/api/requests/drafts';
import { requestedPassword } from '@/lib/cluster/records/console-account';
import type { RoleName } from '@/lib/core/access/roles';
import { readSpec } from '@/lib/core/topology/read-spec';
import { addLicence } from '@/lib/inventory/licences/licences';
import { exportCluster as exportFile } from '@/lib/operations/deploy/file/export';
import { db } from '@/lib/platform/db/client';
import { registerOperations } from '@/lib/registry/register';
import { startDueBackups } from '@/lib/table-backups/policies/backups';
import { failed, withClient } from '@/lib/testing/client-context';
import { sandboxVersion, zipOf } from '@/lib/testing/packages';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { addresses, licenceFile } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { dirForFile } from '@/lib/testing/temp-dir';
import type { Flags } from '../../usage';
import { exportCluster } from '../export';
import { deploy } from './main';

const dir = dirForFile('deploy-');
writeFileSync(join(dir, 'secret'), 'sandbox-Ops-1');
for (const name of ['enterprise', 'expired']) writeFileSync(join(dir, name), licenceFile(name));
withDatabase();
beforeAll(registerOperations);
const client = withClient();

// The user cannot write to /srv, so this file does not get past the check of the hosts.
const FILE = `name: prod
package: ${zipOf(sandboxVersion)}
licence: enterprise
adminPassword: {file: secret}
installDir: /srv/not-writable
ssh: {user: ops, password: {file: secret}}
hosts: [${addresses[0]}]
nodeSettings:
  maxConnections: 300
  s3SecretAccessKey: {file: secret}
backupPolicies: [{name: nightly, directory: /backup}]
`;
const IMAGE = 'package: {image: "dolphindb/dolphindb:v3.00.2"}';

function run(text: string, flags: Flags = {}, role: RoleName = 'administrator'): Promise<number> {
  writeFileSync(join(dir, 'c.yaml'), text);
  return deploy(join(dir, 'c.yaml'), client(flags, role));
}
const seen = (code: string, pattern: RegExp) => ({ problem: { code, seen: expect.stringMatching(pattern) } });

test('an invalid file, a low role and a dry run change nothing', async () => {
  const before = await db().auditEntry.count();
  const faults: [string | RegExp, string, RegExp][] = [
    [/package: .*/, 'package: 3.00.99', /:2: package: Deck has no such/],
    ['enterprise', 'expired', /:3: licence: .*expired/],
    ['enterprise', 'secret', /:3: licence/],
    ['Password: {file: secret}', 'Password: {file: lost}', /:4: adminPassword/],
    [/ssh: .*/, '', /:7: hosts.0: .*ssh login/],
    ['maxConnections', 'maxConections', /:9: nodeSettings.maxConections: .*maxConnections/],
    [
      /package: .*/,
      IMAGE,
      /:11: backupPolicies: .*containers.*Use \/srv\/not-writable\/\.deck\/table-backups/,
    ],
    ['/backup', '/backup, offsiteTarget: s3', /:11: backupPolicies.0.offsiteTarget/],
  ];
  for (const [from, to, message] of faults)
    await expect(run(FILE.replace(from, to))).rejects.toMatchObject(seen('CLUSTER-FILE-INVALID', message));
  await expect(run(FILE, {}, 'operator')).rejects.toMatchObject(failed('DEPLOY-ROLE'));
  expect(await run(FILE, { 'dry-run': true })).toBe(0);
  expect(
    await run(
      FILE.replace(/package: .*\n.*/, IMAGE).replace('/backup', '/srv/not-writable/.deck/table-backups'),
      {
        'dry-run': true,
      },
    ),
  ).toBe(0);
  expect(await db().auditEntry.count()).toBe(before);
});

test('a file without a licence gets the one in its package, whether local or uploaded earlier', async () => {
  onTestFinished(async () => void (await db().cluster.deleteMany()));
  const key = await onHost(0, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub');
  const local = FILE.replace('licence: enterprise\n', '');
  const uploaded = local.replace(/package: .*/, `package: ${sandboxVersion}`);
  for (const text of [local, uploaded]) {
    await expect(run(`${text}dataNodesPerHost: 4`)).rejects.toMatchObject(
      seen('CLUSTER-FILE-INVALID', /allows 3 nodes.*smaller layout/s),
    );
    await expect(run(text, { 'host-key': [key] })).rejects.toMatchObject(
      seen('DEPLOY-HOSTS-NOT-READY', /not-writable/),
    );
    expect(await db().cluster.findMany({ include: { licence: true } })).toMatchObject([
      { licence: { client: 'Trial Users' } },
    ]);
  }
  // The package's licence does not compete with an uploaded one.
  await addLicence({ fileName: 'a.lic', bytes: readFileSync(join(dir, 'enterprise')) }, { userName: 'anna' });
  expect(await run(`${uploaded}dataNodesPerHost: 4`, { 'dry-run': true })).toBe(0);
});

test('a draft follows its file until a run starts, and gives away no secret', async () => {
  const key = await onHost(0, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub');
  const notReady = seen('DEPLOY-HOSTS-NOT-READY', /not-writable/);
  await expect(run(FILE, { 'host-key': [key] })).rejects.toMatchObject(notReady);
  const edited = FILE.replace(': 300', ': 400').replace('nightly', 'daily');
  await expect(run(edited)).rejects.toMatchObject(notReady);

  const out = join(dir, 'out.yaml');
  await exportCluster('prod', client({ out }));
  expect(readFileSync(out, 'utf8')).toMatch(
    /maxConnections: "400".*env: DDB_S3_SECRET_ACCESS_KEY.*name: daily/s,
  );
  expect(readFileSync(out, 'utf8')).not.toMatch(/sandbox-Ops-1|nightly/);

  const policy = await db().backupPolicy.findFirstOrThrow();
  await startDueBackups(new Date(Date.now() + 2 * 86_400_000));
  expect(await db().backupPolicy.findMany(), 'a draft is not backed up').toEqual([policy]);

  const { api } = client();
  const path = `/clusters/${policy.clusterId}`;
  const { revision, spec, hostList } = await api.get<Draft>(`${path}/draft`);
  for (const [field, value] of Object.entries({ spec, packageId: 'none', hostIds: ['none'] }))
    await expect(api.post(`${path}/draft`, { revision, [field]: value })).rejects.toHaveProperty([
      'problem',
      'fields',
      field,
    ]);

  await db().cluster.updateMany({ data: { createdBy: 'bert' } });
  await expect(run(FILE)).rejects.toMatchObject(
    seen('CLUSTER-FILE-DIFFERS', /:9: .*the file has 300, the cluster has 400/),
  );

  const on = (address = '') =>
    readSpec({ hosts: [{ name: 'mine', address }], basePort: 9100, dataNodesPerHost: 2 });
  await expect(api.post(`${path}/draft`, { revision, spec: on('10.9.9.9') })).rejects.toMatchObject(
    failed('INVALID'),
  );
  const change = { revision, spec: on(addresses[0]), hostIds: hostList.map(({ id }) => id) };
  expect((await api.post<Draft>(`${path}/draft`, change)).spec).toEqual(change.spec);
  expect(JSON.stringify(await exportFile(policy.clusterId, false))).not.toContain('DECK_SSH');

  await db().cluster.updateMany({ data: requestedPassword(policy.clusterId, 'Right-one-1') });
  const guess = (adminPassword: string, role: RoleName = 'administrator') =>
    client({}, role).api.post(`${path}/compare`, { spec: change.spec, adminPassword });
  expect(await guess('wrong', 'operator')).toMatchObject({ differences: [], unchecked: [{}] });
  for (let n = 0; n < 10; n++)
    expect(await guess('wrong')).toMatchObject({ differences: [{ field: 'adminPassword' }] });
  await expect(guess('Right-one-1')).rejects.toMatchObject(failed('CLUSTER-FILE-GUESSES'));

  await expect(api.post(`${path}/delete`, { confirm: 'other' })).rejects.toMatchObject(failed('INVALID'));
  await api.post(`${path}/delete`, { confirm: 'prod' });
  expect(await db().cluster.count()).toBe(0);
});

test.each([
  ['a cluster', 'nodeSettings: {volumes: /tmp/used/link/<ALIAS>}'],
  ['a standalone server', 'standalone: true\nsettings: {volumes: /tmp/used/link/datanode1}'],
])('%s is not deployed on the files of another node, even behind a link', async (_, settings) => {
  await onHost(
    0,
    'mkdir -p /tmp/used/real/datanode1/a && cd /tmp/used && touch real/datanode1/a/rows && chmod 777 real real/* && ln -s real link',
  );
  onTestFinished(async () => {
    await onHost(0, 'rm -r /tmp/used');
    await db().cluster.deleteMany();
  });
  const file = FILE.replace('/srv/not-writable', '/home/ops/ddb').replace(/nodeSettings.*/s, settings);
  await expect(run(file)).rejects.toMatchObject(failed('DEPLOY-DATA-EXISTS'));
  expect(await db().run.count()).toBe(0);

  await onHost(0, 'rm /tmp/used/real/datanode1/a/rows');
  const { id } = await db().cluster.findFirstOrThrow();
  const review = await client().api.post(`/clusters/${id}/operations/deploy/review`, {
    input: { until: 'start' },
  });
  expect(review.findings.filter(({ accept }) => accept)).toEqual([]);
});

test('the host check finds a backup directory that the user cannot write to, and its fix creates only that one', async () => {
  await onHost(0, 'mkdir -p /srv/shared && touch /srv/shared/theirs');
  onTestFinished(async () => {
    await onHost(0, 'rm -rf /srv/shared /srv/backups');
    await db().cluster.deleteMany();
  });
  writeFileSync(join(dir, 'ddb'), 'sandbox-Ddb-1');
  const policies =
    'backupPolicies: [{name: a, directory: /srv/shared}, {name: b, directory: /srv/backups/行情}]';
  // With sudo, Deck creates the installation directory, but never a volume.
  const file = FILE.replace(/backupPolicies.*/, policies)
    .replace('maxConnections: 300', 'volumes: /srv/not-mounted/<ALIAS>')
    .replace(/ssh: .*/, 'ssh: {user: ddb, sudo: nopasswd, password: {file: ddb}}');
  await expect(run(file)).rejects.toMatchObject(failed('DEPLOY-HOSTS-NOT-READY'));
  const { api } = client();
  const path = `/clusters/${(await db().cluster.findFirstOrThrow()).id}`;
  const fixes = async () =>
    (await api.post(`${path}/pre-check`)).findings
      .filter(({ rule }) => rule === 'H-DIR-03')
      .map(({ fix }) => fix);
  expect(await fixes()).toEqual(['create-backup-dir', undefined]);
  await api.post(`${path}/fix`, { address: addresses[0], fix: 'create-backup-dir' });
  expect(await fixes()).toEqual([undefined]);
  expect(await onHost(0, 'stat -c %U /srv/shared /srv/backups/*')).toBe('root\nddb');
});

test('a draft that another command changes during the host check is not deployed', async () => {
  onTestFinished(async () => void (await db().cluster.deleteMany()));
  writeFileSync(join(dir, 'c.yaml'), FILE);
  const context = client({ accept: ['V-PTH-15'] }, 'administrator');
  const query = context.api.query.bind(context.api);
  context.api.query = async (path, ...rest) => {
    if (path.endsWith('/pre-check')) await db().backupPolicy.updateMany({ data: { keepDaily: 1 } });
    if (path.includes('/operations/')) throw new Error('the deployment went ahead');
    return query(path, ...rest);
  };
  await expect(deploy(join(dir, 'c.yaml'), context)).rejects.toMatchObject(
    seen('CLUSTER-FILE-DIFFERS', /keepDaily: the file has 7/),
  );
});
