// @needs hosts=1 rsync
// The tests build on each other.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { reviewOperation } from '@/lib/change-control/start';
import { AppError } from '@/lib/core/errors/errors';
import { addLicence } from '@/lib/inventory/licences/licences';
import { startStatus } from '@/lib/monitoring/status/manager';
import { wireSources } from '@/lib/operations/shared/sources';
import { db } from '@/lib/platform/db/client';
import { operations } from '@/lib/registry/kinds';
import { registerGuard } from '@/lib/runs/guards';
import { getRunView } from '@/lib/runs/queries';
import { enforceChangeControl } from '@/lib/testing/change-control';
import { withClient } from '@/lib/testing/client-context';
import { NO_OPTIONS } from '@/lib/testing/no-options';
import { sandboxVersion, zipOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, licenceFile } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { dirForFile } from '@/lib/testing/temp-dir';
import { admin, beginAccepting, withWorld } from '@/lib/testing/world';
import { Failure } from '../failure';
import { applyFile } from './main';

withWorld();
beforeAll(async () => {
  wireSources();
  enforceChangeControl();
  await db().host.deleteMany();
  await startStatus();
});
const dir = dirForFile('ended-');
writeFileSync(join(dir, 'secret'), 'sandbox-Ddb-1');
writeFileSync(join(dir, 'enterprise'), licenceFile('enterprise'));
const client = withClient();
const SOON = { timeout: 60_000, interval: 500 };

const FILE = `name: prod
package: ${zipOf(sandboxVersion)}
adminPassword: {file: secret}
ssh: {user: ddb, sudo: nopasswd, password: {file: secret}}
hosts: [${addresses[0]}]
computeNodesPerHost: 2
options: ${JSON.stringify(NO_OPTIONS)}
controllerSettings: {dfsReplicationFactor: 1, dfsReplicaReliabilityLevel: 2}
nodeSettings:
  maxMemSize: 2
  oauthTokenUri: https://app:Opal-one@sso.invalid/token
`;
let clusterId: string;

async function apply(text: string, flags = {}) {
  writeFileSync(join(dir, 'c.yaml'), text);
  const context = client(flags, 'administrator');
  const code = await applyFile(join(dir, 'c.yaml'), context).catch((error: unknown) => {
    if (!(error instanceof Failure)) throw error;
    context.out.problem(error.problem);
    return error.exitCode;
  });
  return { code, said: [...context.stdout, ...context.stderr].join('\n') };
}

const run = async (kind, input) =>
  ended(await beginAccepting(operations[kind], operations[kind].input.parse({ clusterId, ...input }), admin));
const ends = async (kind, input) =>
  (await reviewOperation({ kind, input: { clusterId, ...input } }, admin)).findings.filter(
    ({ rule }) => rule === 'RUN-ENDS-WORK',
  );
const nextStep = async () => (await client().api.get(`/clusters/${clusterId}/state`)).nextStep;
const openItems = async () => JSON.stringify(await client().api.get('/open-items'));
const online = { name: 'maxMemSize', value: '3', aliases: ['datanode1'] };

async function longerLicence(year: number) {
  const bytes = Buffer.from(
    licenceFile('enterprise')
      .toString()
      .replace(/^\d{4}/, String(year)),
  );
  return { licenceId: await addLicence({ fileName: 'dolphindb.lic', bytes }, admin), restart: 'rolling' };
}

test('a password inside a URL is accepted with a warning, and is neither shown nor stored in clear', async () => {
  const key = await onHost(0, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub');
  const first = await apply(`${FILE}licence: enterprise`, { fix: true, 'host-key': [key] });
  const dry = await apply(FILE.replace('Opal-one', 'Opal-two'), { 'dry-run': true });
  for (const { code, said } of [first, dry]) {
    expect(code, said).toBe(0);
    expect(said).toContain('oauthTokenUri: warning');
    expect(said).not.toContain('Opal');
  }
  clusterId = (await db().cluster.findFirstOrThrow()).id;
  expect(await onHost(0, 'cat /opt/dolphindb/server/clusterDemo/config/cluster.cfg')).toContain(
    'app:Opal-one@',
  );
  for (const table of ['Cluster', 'Run', 'RunLog', 'ConfigRevision', 'AuditEntry']) {
    const rows = await db().$queryRawUnsafe(`SELECT * FROM "${table}"`);
    expect(JSON.stringify(rows, (_, each) => (typeof each === 'bigint' ? 0 : each))).not.toContain('Opal');
  }
});

test('a paused move outlasts a licence, and is offered again once a change has ended it', async () => {
  const move = await run('move-directory', {
    alias: 'datanode1',
    to: '/opt/dolphindb/moved',
    pauseBeforeSwitch: true,
  });
  expect(move.status).toBe('paused');
  const { findings, word } = await client().api.post(`/runs/${move.id}/resume/review`);
  await client().api.post(`/runs/${move.id}/resume`, {
    startAt: new Date(Date.now() + 3_600_000).toISOString(),
    consent: { accepted: findings.map(({ key }) => key), word },
  });
  const licence = await longerLicence(2098);
  expect(await ends('licence', licence)).toEqual([]);
  expect((await run('licence', licence)).status).toBe('succeeded');
  expect((await getRunView(move.id)).canResume).toBe(true);
  expect(await openItems()).toContain('will start at');

  expect(await ends('set-online', online)).toHaveLength(1);
  await run('set-online', online);
  expect(await openItems()).not.toContain('will start at');
  await expect
    .poll(nextStep, SOON)
    .toMatchObject({ operation: 'move-directory', label: { en: 'Run it again' } });
  expect((await run('move-directory-finalize', {})).status).toBe('succeeded');
  expect(await openItems()).not.toContain('move-directory');
});

test('an ended removal is offered again, and an outdated short file does not put the node back', async () => {
  const reason = new AppError('RUN-HELD-BY-FREEZE', { en: 'Held.', zh: '已暂停。' });
  registerGuard({ name: 'test', holdBack: async () => reason });
  const removal = await run('setup', { remove: ['computenode1'] });
  registerGuard({ name: 'test' });
  expect(removal.status).toBe('paused');
  expect(await ends('set-online', online)).toHaveLength(1);
  await run('set-online', online);
  await expect
    .poll(nextStep, SOON)
    .toMatchObject({ operation: 'setup', input: { remove: ['computenode1'] } });
  expect((await run('setup', (await nextStep()).input)).status).toBe('succeeded');

  const { code, said } = await apply(FILE);
  expect([code, said]).toEqual([
    3,
    expect.stringMatching(/--accept APPLY-NODE-REMOVED {2}computenode1 .* computenode3/),
  ]);
});
