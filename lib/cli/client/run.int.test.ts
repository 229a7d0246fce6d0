// @needs hosts=0

import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { registerReaders } from '@/lib/cluster/observe/unfinished';
import { updateMaintenance } from '@/lib/cluster/records/maintenance';
import type { RoleName } from '@/lib/core/access/roles';
import { AppError } from '@/lib/core/errors/errors';
import { finding } from '@/lib/core/findings/make-finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { upgradeReader } from '@/lib/operations/upgrade/reader';
import { db } from '@/lib/platform/db/client';
import { type Kind, operations } from '@/lib/registry/kinds';
import { addToken } from '@/lib/testing/access/api';
import { storeTarget } from '@/lib/testing/access/scene';
import { get, post } from '@/lib/testing/api-calls';
import { withStubbedRestart } from '@/lib/testing/change-control';
import { withClient } from '@/lib/testing/client-context';
import { storeCluster } from '@/lib/testing/rows';
import { readArguments } from '../commands/arguments';
import { runClient } from './main';
import { runHelp } from './run-help';

const { scene, setRules } = withStubbedRestart();
const client = withClient();
registerReaders([upgradeReader]);
beforeEach(async () => {
  // The client's tokens expire by the real clock.
  vi.useRealTimers();
  // The engine's own test cluster has no valid spec, so it cannot be listed.
  await db().cluster.deleteMany({ where: { installations: { none: {} } } });
});
afterEach(() => void vi.unstubAllEnvs());

async function deck(line: string, role: RoleName = 'operator', env = {}) {
  for (const [name, value] of Object.entries({ ...client({}, role).env, ...env })) vi.stubEnv(name, value);
  const args = line.replace(/^deck /, '').split(' ');
  const { words: positionals, flags: values } = readArguments(args);
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockReturnValue(true),
  );
  try {
    const code = await (values.help
      ? runHelp(positionals[1] ?? '', values, 'en')
      : runClient(positionals, values, 'en'));
    const [stdout = '', stderr = ''] = spies.map((spy) => spy.mock.calls.map(([text]) => text).join(''));
    return { code, stdout, stderr };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

/** Returns the input that reaches an operation, or else what the command printed. */
async function received(kind: Kind, flags: string, env = {}): Promise<unknown> {
  const stop = new AppError('INVALID', { en: 'stop', zh: 'stop' });
  const gather = vi.spyOn(operations[kind], 'gatherFacts').mockClear().mockRejectedValue(stop);
  const { stderr } = await deck(`run ${kind} --cluster ${flags}`, 'operator', env);
  return gather.mock.calls[0]?.[1] ?? stderr;
}

const commandAfter = (label: string, { stderr }: { stderr: string }): string =>
  new RegExp(`${label}: (deck .*)`).exec(stderr)?.[1] ?? stderr;
const node = (host: string) => `--set add={"alias":"cn9","role":"computenode","host":"${host}","port":8809}`;

test('help shows an example without a connection, and the fields with one', async () => {
  const example = `deck run setup --cluster prod --set 'add=[{"alias":`;
  expect((await deck('run setup --help', 'viewer', { DECK_URL: '' })).stdout).toContain(example);
  expect((await deck('run setup --help')).stdout).toMatch(/\[start\] +boolean \(default: true\)/);
  await expect(deck('run setup --cluster x --set add=cn1')).rejects.toThrow(`Example: --set 'add=[{`);
  await expect(deck('run toString --help')).rejects.toThrow('unknown operation');
});

test('names select hosts, packages and licences, and never reveal a hidden cluster', async () => {
  const own = await storeTarget('equities', 201);
  const hidden = await storeTarget('bonds', 202);
  await db().host.update({ where: { id: hidden.hostId }, data: { name: '债券 1' } });
  expect(await received('setup', `equities ${node('h3')}`)).toMatchObject({
    add: [{ host: '127.0.201.3' }],
    hosts: [],
    remove: [],
    start: true,
  });
  const joining = '--set hosts={"name":"new","address":"127.0.202.1"}';
  expect(await received('setup', `equities ${joining} ${node('new')}`)).toMatchObject({
    add: [{ host: '127.0.202.1' }],
  });
  expect(await received('services-install', 'equities --set hostIds=h1')).toMatchObject({
    hostIds: [own.hostId],
  });
  expect(await received('stop', 'equities --set aliases=')).toContain('INVALID');
  const { packageId, licenceId } = await db().cluster.findUniqueOrThrow({ where: { id: own.clusterId } });
  const upgrade = 'equities --set method=own --set packageId=';
  expect(await received('upgrade', `${upgrade}server-201.zip`)).toMatchObject({ packageId });
  expect(await received('upgrade', `${upgrade}3.00.2`)).toMatch(new RegExp(`NAME-AMBIGUOUS[^]*${packageId}`));
  expect(await received('upgrade', `${upgrade}9.9`)).toMatch(/no package 9.9[\s\S]*server-201.zip/);

  const admin = client({}, 'administrator').env.DECK_TOKEN;
  expect(await get('/hosts/债券 1', admin)).toMatchObject({ id: hidden.hostId });
  const { clusters } = await post('/users/viewer', { clusters: { bonds: 'operator' } }, admin);
  expect(clusters).toEqual({ [hidden.clusterId]: 'operator' });

  const DECK_TOKEN = await addToken('operator', 'operator', [own.clusterId]);
  const limited = (path: string) => get(path, DECK_TOKEN);
  expect(await limited('/clusters/equities')).toMatchObject({ id: own.clusterId });
  expect(await limited('/clusters/bonds')).toEqual(await limited('/clusters/none'));
  expect(await limited('/hosts/债券 1')).toEqual(await limited('/hosts/none'));
  expect(await limited('/open-items')).toMatchObject({ open: [{ cluster: 'equities' }] });
  await db().licence.updateMany({ data: { fileName: 'dolphindb.lic' } });
  const licence = 'equities --set restart=full --set licenceId=dolphindb.lic';
  expect(await received('licence', licence)).toContain('NAME-AMBIGUOUS');
  expect(await received('licence', licence, { DECK_TOKEN })).toMatchObject({ licenceId });
  const unknown = await received('setup', `equities ${node('none')}`, { DECK_TOKEN });
  expect(unknown).toContain('127.0.201.1');
  expect(unknown).not.toMatch(/127\.0\.202|债券/);
});

test('a key of the spec never wins over the name that another host has in Deck', async () => {
  const own = await storeTarget('swaps', 205);
  const other = await storeTarget('options-2', 206);
  const change = 'swaps --set addresses={"host":"h2","address":"127.0.205.9"}';
  expect(await received('setup', change)).toMatchObject({ addresses: [{ host: '127.0.205.2' }] });
  await db().host.update({ where: { id: other.hostId }, data: { name: 'h2' } });
  await db().host.update({ where: { id: own.hostId }, data: { name: 'h3' } });
  for (const [kind, flags, addresses] of [
    ['setup', change, ['127.0.205.2', '127.0.206.1']],
    ['destroy', 'swaps --set skipHosts=h3', ['127.0.205.1', '127.0.205.3']],
  ] as const) {
    const refusal = await received(kind, flags);
    for (const part of ['NAME-AMBIGUOUS', ...addresses]) expect(refusal).toContain(part);
  }
  await db().host.update({ where: { id: other.hostId }, data: { name: 'elsewhere' } });
  await db().host.update({
    where: { id: own.hostId },
    data: { name: 'swaps-1', nodeAddress: '127.0.205.8' },
  });
  const member = { where: { hostId: own.hostId }, data: { nodeAddress: '127.0.205.1' } };
  await db().clusterHost.updateMany(member);
  expect((await get('/clusters/swaps/scaling', client({}, 'operator').env.DECK_TOKEN)).hosts).toContainEqual(
    expect.objectContaining({ name: 'swaps-1', address: '127.0.205.1', key: 'h1' }),
  );
});

test('ha=true alone reaches the operation with its controllers', async () => {
  const hosts = [1, 2, 3].map((at) => ({ name: `h${at}`, address: `127.0.204.${at}` }));
  const more = { name: 'options', installDir: '/opt/options', deployedAt: new Date() };
  const { clusterId } = await storeCluster(defaultHaSpec(hosts, { ha: false }), more);
  const input = await received('setup', 'options --set ha=true');
  expect(input).toMatchObject({
    clusterId,
    ha: true,
    remove: [expect.any(String)],
    add: Array(3).fill({ role: 'controller' }),
  });
});

test('an open upgrade, a pending restart and maintenance end only the status, and stay out of piped output', async () => {
  const { clusterId, hostId } = await storeTarget('futures', 203);
  expect(await received('upgrade-finalize', 'futures')).toContain('UPGRADE-NONE-OPEN');
  const versions = { fromVersion: '3.00.2', toVersion: '3.00.3', toPackageId: 'p', state: 'verify-needed' };
  const rest = { method: 'own', runId: 'r', backupId: 'b', findings: [], settings: {}, createdBy: 'ann' };
  const { id: upgradeId } = await db().upgrade.create({ data: { clusterId, ...versions, ...rest } });
  await db().restartMark.create({ data: { clusterId, alias: 'datanode1', revision: 1, since: new Date() } });
  expect(await received('upgrade-finalize', 'futures')).toEqual({ clusterId, upgradeId });
  expect((await deck('status')).stderr).toContain('deck restart futures datanode1\n');

  const note = { since: 0, until: 0, changedAt: 0, reason: '', wasStopped: false, isOutage: false };
  await updateMaintenance(clusterId, hostId, () => ({ ...note, hostId, phase: 'down' }));
  const status = await deck('status');
  expect(status.stdout).not.toContain('Still open');
  expect(status.stderr).toContain('deck run upgrade-finalize --cluster futures --interactive --wait');
  // Both would start nodes on the host in maintenance.
  expect(status.stderr).not.toMatch(/deck (restart|rollback) futures/);
  expect((await deck('run upgrade-finalize --cluster futures')).stderr).not.toContain('Still open');
  expect(JSON.parse((await deck('run upgrade-finalize --cluster futures --json')).stdout)).toMatchObject({
    error: { code: 'INVALID' },
    open: [{ kind: 'run' }, { kind: 'upgrade' }, { kind: 'restart' }, { kind: 'maintenance' }],
  });
});

test('a dry run brings its review, and a blocked one is an error only without it', async () => {
  const path = `/clusters/${scene.clusterId}/operations/restart`;
  const { api } = client({}, 'operator');
  const ask = (step: string, more = {}) =>
    api.query<{ steps: unknown[] }>(`${path}/${step}`, { input: {}, ...more });
  const plain = await ask('dry-run');
  expect(plain.steps).not.toEqual([]);
  expect(plain).not.toHaveProperty('review');
  const review = await ask('review');
  expect(await ask('dry-run', { review: true })).toEqual({ ...plain, review });
  const startAt = new Date(Date.now() + 3_600_000).toISOString();
  expect(await ask('dry-run', { review: true, startAt })).toHaveProperty('review');
  for (const more of [{ startAt }, { startAt, review: false }])
    await expect(ask('dry-run', more)).rejects.toMatchObject({
      problem: { code: 'INVALID', fields: { startAt: expect.anything() } },
    });

  const blocker = finding.error('V-NET-01', { en: 'The port is taken.', zh: '端口已被占用。' });
  const validate = vi.spyOn(operations.restart, 'validate').mockReturnValue([blocker]);
  onTestFinished(() => validate.mockRestore());
  await expect(ask('dry-run')).rejects.toMatchObject({ problem: { code: 'V-NET-01' } });
  validate.mockClear();
  const blocked = await deck(`run restart --cluster ${scene.clusterId} --dry-run --json`);
  expect(blocked.code).toBe(3);
  expect(JSON.parse(blocked.stdout)).toEqual({ review: expect.objectContaining({ blocked: true }) });
  expect(validate).toHaveBeenCalledOnce();
});

test('the printed commands resume a failed run, and withdraw or approve a request', async () => {
  const restart = `run restart --cluster ${scene.clusterId}`;
  scene.world.behaviours.set('two', () => Promise.reject(new Error('once')));
  const failed = await deck(`${restart} --wait`);
  scene.world.behaviours.delete('two');
  const [, runId] = /Run (\w+) failed/.exec(failed.stdout) ?? [];
  expect((await deck(`runs cancel ${runId}`)).stderr).toContain(`deck runs abandon ${runId}`);
  const closed = { code: 0, stderr: expect.not.stringContaining('Still open') };
  const resume = commandAfter('Resume', failed);
  expect((await deck(`runs wait ${runId}`)).stderr).toContain('Still open');
  expect((await deck(`${restart} --dry-run`)).stderr).not.toContain('Still open');
  await expect(deck(resume)).rejects.toThrow(/needs a terminal.*\nTo confirm, add: --yes$/);
  expect(await deck(`${resume} --yes`)).toMatchObject(closed);

  await setRules({ approval: true });
  expect(await deck(commandAfter('Withdraw', await deck(restart)))).toMatchObject(closed);
  expect((await deck(restart)).stderr).not.toContain('requests approve');
  const status = (role: RoleName) => deck(`status --cluster ${scene.clusterId}`, role);
  expect((await status('viewer')).stderr).toMatch(/is waiting for approval\.\n$/);
  const offered = await status('administrator');
  expect(offered.stderr).not.toContain('requests withdraw');
  const approve = commandAfter('second user', offered);
  expect((await deck(`${approve} --yes`)).stderr).toContain('CHANGE-SELF-APPROVAL');
  expect(await deck(approve, 'administrator')).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('add: --yes'),
  });
  expect(await deck(`${approve} --yes --wait`, 'administrator')).toMatchObject(closed);
});
