// @needs hosts=0
import { expect, test } from 'vitest';
import { approveRequest } from '@/lib/change-control/decide';
import { impactOf } from '@/lib/change-control/impact';
import { examineIntent } from '@/lib/change-control/intent';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { fullAccess } from '@/lib/core/access/access';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { examineWhole } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { registerAction } from '@/lib/runs/registry';
import { offsiteFetch } from '@/lib/table-backups/offsite/fetch';
import { downloadCopy } from '@/lib/table-backups/offsite/fetch-action';
import { savePolicy } from '@/lib/table-backups/policies/policies';
import { withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { policyInput } from '@/lib/testing/table-backups';
import { formatAgeKey } from './age-key';
import { getCopy } from './copies';
import type { TargetInput } from './schemas';
import { listTargetNames, saveTarget } from './targets';
import { offsiteView } from './view';

const { scene, setRules } = withStubbedRestart();
let made = 0;

/** Stores a target with one copy of the scene's cluster. */
async function addTarget(clusterIds: string[] | null) {
  const { id: hostId } = await db().host.findFirstOrThrow();
  const input: TargetInput = {
    name: `vault${++made}`,
    location: { kind: 'host', hostId, directory: '/data/vault' },
    clusterIds,
  };
  const id = await saveTarget(input, scene.ada);
  const copy = await db().offsiteCopy.create({
    data: {
      targetId: id,
      policyId: 'p',
      policyName: 'p',
      sourceClusterId: scene.clusterId,
      sourceName: 'stub',
      pointId: '20200101T000000Z-0000abcd',
      takenAt: new Date(0),
      serverVersion: '3.00.2',
      databases: [],
      hasSettings: false,
      sizeBytes: 0,
      manifestSha256: '',
    },
  });
  return { id, input: { ...input, id }, copyId: copy.id };
}

const fetchInput = (copyId: string, directory: string) => ({
  clusterId: scene.clusterId,
  sourceClusterId: scene.clusterId,
  copyId,
  nodeAlias: 'datanode1',
  directory,
});

test('a cluster neither sees nor uses a target of other clusters', async () => {
  const { clusterId, ada } = scene;
  const hosts = [1, 2, 3].map((n) => ({ name: `Q${n}`, address: `127.1.0.${n}` }));
  const other = await storeCluster(defaultHaSpec(hosts), { name: 'other' });
  const foreign = await addTarget([other.clusterId]);
  const usable = [await addTarget([clusterId]), await addTarget(null)].map(({ id }) => id);
  expect((await listTargetNames(clusterId)).map(({ id }) => id)).toEqual(usable);
  expect((await offsiteView(clusterId, fullAccess)).copies.map(({ target }) => target.id).sort()).toEqual(
    usable.sort(),
  );
  expect(await outcome(savePolicy({ clusterId }, policyInput({ offsiteTargetId: foreign.id }), ada))).toBe(
    'BACKUP-POLICY-INVALID',
  );
  const copy = examineIntent(
    { kind: 'offsite-copy', input: { clusterId, pointId: 'x', targetId: foreign.id } },
    ada,
  );
  await expect(copy).rejects.toThrow('off-site target');
  await expect(examineWhole(offsiteFetch, fetchInput(foreign.copyId, '/etc'))).rejects.toThrow(
    'off-site target',
  );
  const { clusterIds: _, ...unnamed } = foreign.input;
  await saveTarget(unnamed, ada);
  expect(await listTargetNames(clusterId)).toHaveLength(2);
  for (const clusterIds of [[], ['none']])
    expect(await outcome(saveTarget({ ...foreign.input, clusterIds }, ada))).toBe('OFFSITE-CLUSTERS');
  const own = await addTarget(null);
  await savePolicy({ clusterId }, policyInput({ offsiteTargetId: own.id }), ada);
  expect(await outcome(saveTarget({ ...own.input, clusterIds: [other.clusterId] }, ada))).toBe(
    'OFFSITE-IN-USE',
  );
});

test('a target cannot be moved from under a policy that needs approval', async () => {
  const { id, input } = await addTarget(null);
  await savePolicy({ clusterId: scene.clusterId }, policyInput({ offsiteTargetId: id }), scene.ada);
  await setRules({ approval: true });
  const location = { ...input.location, directory: '/data/elsewhere' };
  expect(await outcome(saveTarget({ ...input, location }, scene.ada))).toBe('OFFSITE-CONTROLLED');
  expect(await outcome(saveTarget({ ...input, rateLimit: 5 }, scene.ada))).toBe('done');
});

test('a fetch needs approval, and rejects system directories and the directories of nodes', async () => {
  const { copyId } = await addTarget(null);
  const cluster = await resolveCluster(scene.clusterId);
  const findings = async (directory: string) => {
    const input = fetchInput(copyId, directory);
    const facts = await offsiteFetch.gatherFacts(cluster, input);
    return offsiteFetch.validate({ id: 'run', at: '', cluster, input, facts }).map(({ rule }) => rule);
  };
  const input = fetchInput(copyId, '/data/backups');
  const stages = offsiteFetch.plan({
    id: 'a'.repeat(32),
    at: '',
    cluster,
    input,
    facts: await offsiteFetch.gatherFacts(cluster, input),
  });
  registerAction(downloadCopy);
  expect(impactOf({ stages })).toBe('change');
  const data = '/opt/dolphindb/server/clusterDemo/data';
  for (const directory of [
    `${data}/datanode1/storage`,
    `${data}/controller1/`,
    data,
    '/etc/deckfetch',
    '/usr/bin/x',
    '/proc/1',
    '/boot/x',
    '/root/.ssh',
    '/var/spool/cron',
  ])
    expect.soft(await findings(directory), directory).toEqual(['OFFSITE-DIRECTORY-RESERVED']);
  for (const directory of [
    '/opt/dolphindb/.deck/table-backups',
    '/data/backups',
    '/usr/local/dolphindb-backups',
    '/etcetera/x',
  ])
    expect.soft(await findings(directory), directory).toEqual([]);
});

test('an approved change of a policy is audited with both values, and names its target', async () => {
  const { id, input } = await addTarget(null);
  const { clusterId, ada } = scene;
  const policy = policyInput({ name: input.name, offsiteTargetId: id });
  const policyId = await savePolicy({ clusterId }, policy, ada);
  await setRules({ approval: true });
  const { detail } = await savePolicy({ clusterId, policyId }, { ...policy, offsiteTargetId: '' }, ada).catch(
    (error) => error,
  );
  await approveRequest({ clusterId, id: detail.requestId }, scene.otto);
  const where = { action: 'backup-policy.update' };
  expect(await db().auditEntry.findFirst({ where, orderBy: { id: 'desc' } })).toMatchObject({
    userName: 'ada',
    details: { changes: [{ field: ['offsiteTarget'], before: input.name, after: '' }] },
  });
});

test('under approval, a target keeps its encryption key, and its host even if another has the same address', async () => {
  const { id, input } = await addTarget(null);
  const save = (change: object) => outcome(saveTarget({ ...input, ...change }, scene.ada));
  const key = (byte: number) => formatAgeKey(new Uint8Array(32).fill(byte));
  await db().offsiteCopy.deleteMany();
  await savePolicy({ clusterId: scene.clusterId }, policyInput({ offsiteTargetId: id }), scene.ada);
  await save({ encryptionKey: key(1), rateLimit: 5 });
  expect.soft(await db().auditEntry.findFirst({ orderBy: { id: 'desc' } })).toMatchObject({
    details: {
      keyChanged: true,
      changes: [
        { field: ['encrypted'], before: false, after: true },
        { field: ['rateLimit'], before: null, after: 5 },
      ],
    },
  });
  await setRules({ approval: true });
  const { address, credentialId } = await db().host.findFirstOrThrow();
  const twin = await db().host.create({ data: { name: 'twin', address, port: 2202, credentialId } });
  const location = { ...input.location, hostId: twin.id };
  for (const change of [{ encryptionKey: null }, { encryptionKey: key(2) }, { location }])
    expect.soft(await save(change)).toBe('OFFSITE-CONTROLLED');
  expect(await save({ encryptionKey: key(1) })).toBe('done');
});

test.each([
  ['a mistyped encryption key', 'OFFSITE-ENCRYPTION-KEY', () => ({ encryptionKey: 'AGE-SECRET-KEY-1' })],
  [
    'a new encryption key for its copies',
    'OFFSITE-ENCRYPTION-FIXED',
    () => ({ encryptionKey: formatAgeKey(new Uint8Array(32).fill(1)) }),
  ],
  ['an unknown host', 'NOT-FOUND', ({ location }) => ({ location: { ...location, hostId: 'none' } })],
  ['the name of another target', 'OFFSITE-NAME', ({ name }) => ({ name })],
])('a target is not saved with %s', async (_, code, change) => {
  const other = await addTarget(null);
  const { id, input } = await addTarget(null);
  const stored = () => db().offsiteTarget.findUnique({ where: { id }, include: { copies: true } });
  const before = await stored();
  expect(await outcome(saveTarget({ ...input, ...change(other.input) }, scene.ada))).toBe(code);
  expect(await stored()).toEqual(before);
});

test('a copy is found only under the cluster that it was taken from', async () => {
  const { copyId } = await addTarget(null);
  expect(await outcome(getCopy(copyId, scene.clusterId))).toBe('done');
  expect(await outcome(getCopy(copyId, 'another'))).toBe('NOT-FOUND');
});
