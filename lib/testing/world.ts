import { readFileSync } from 'node:fs';
import { afterAll, beforeAll } from 'vitest';
import { typedPassword } from '@/lib/cluster/records/console-account';
import { storeLayout } from '@/lib/cluster/records/resolve-cluster';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { saveAddresses } from '@/lib/inventory/hosts/allowed-addresses';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { setupRecords } from '@/lib/operations/scaling/record';
import { setSetupStore } from '@/lib/operations/scaling/setup-store';
import { db } from '@/lib/platform/db/client';
import { probeHostKey } from '@/lib/protocols/ssh/host-key';
import { registerOperations } from '@/lib/registry/register';
import type { Action } from '@/lib/runs/action';
import { startEngine } from '@/lib/runs/boot';
import { cancelRun } from '@/lib/runs/cancel';
import { createRun } from '@/lib/runs/create';
import { registerAction } from '@/lib/runs/registry';
import { stopEngine } from '@/lib/runs/shutdown';
import { json } from '@/lib/runs/store';
import { freshDatabase } from '@/lib/testing/runs/database';
import { anna, ended, untilStopped } from '@/lib/testing/runs/plans';
import { planDeploy } from './case';
import { keepPublicPassword } from './public-password';
import {
  addresses,
  deployInput,
  emptyHosts,
  licenceFile,
  useSandboxSources as setSandboxSources,
  useSandboxBackups,
} from './sandbox';

export { beginAccepting } from './case';

export const admin = { ...anna, role: 'administrator' } as const;
export const bert = { userId: 'u2', userName: 'bert' };

async function addHosts(): Promise<void> {
  const credentialId = await createCredential(
    {
      name: 'sandbox',
      username: 'root',
      kind: 'key',
      privateKey: readFileSync(process.env.SANDBOX_KEY ?? '', 'utf8'),
      sudo: 'none',
    },
    anna,
  );
  await saveAddresses({ id: credentialId, addresses: addresses.join(' ') }, anna);
  for (const address of addresses) {
    const { fingerprint, algorithm } = await probeHostKey(address, 22, { timeoutMs: 60_000 });
    await db().host.create({
      data: {
        id: `host-${address}`,
        name: address,
        address,
        credentialId,
        hostKey: fingerprint,
        hostKeyType: algorithm,
      },
    });
  }
}

/** Stores a draft cluster of the sandbox's hosts; returns its id. */
export async function storeDraft(name: string, installDir: string, spec: ClusterSpec): Promise<string> {
  const { id } = await db().cluster.create({
    data: { name, installDir, spec: json(spec), createdBy: 'anna', consoleUser: 'admin' },
  });
  await db().cluster.update({
    where: { id },
    data: typedPassword(id, '123456', addresses.join(', ')),
  });
  await keepPublicPassword(id);
  const used = addresses.filter((address) => spec.hosts.some((host) => host.address === address));
  for (const [position, address] of used.entries())
    await db().clusterHost.create({ data: { clusterId: id, hostId: `host-${address}`, position } });
  await storeLayout(db(), id);
  return id;
}

/** Stores a cluster of the sandbox's hosts in Deck and deploys it as a run; returns its id. */
export async function deployCluster(
  name: string,
  installDir: string,
  spec: ClusterSpec,
  pkg = deployInput().package,
): Promise<string> {
  const id = await storeDraft(name, installDir, spec);
  const plan = planDeploy({ ...deployInput({ id, name, installDir, spec }), package: pkg });
  const run = await ended(await createRun({ clusterId: id, kind: 'deploy', plan, actor: anna }));
  if (run.status !== 'succeeded') throw new Error(JSON.stringify(run.error));
  return id;
}

/** Stores the sandbox's enterprise licence, once; returns its id. */
export async function storeLicence(): Promise<string> {
  const { licence } = deployInput();
  if (await db().licence.count({ where: { id: licence.id } })) return licence.id;
  await db().licence.create({
    data: {
      ...licence,
      fileName: 'dolphindb.lic',
      content: licenceFile(licence.id),
      client: 'sandbox',
      expiration: '2099.01.01',
      maxNodes: 100,
      maxMemoryGb: 100,
      maxCores: 100,
      details: {},
      createdBy: 'anna',
    },
  });
  return licence.id;
}

/** Records the package and licence that a cluster was deployed with, so that hosts can join it. */
export async function giveProgram(clusterId: string, pkg = deployInput().package): Promise<void> {
  const { id: packageId, fileName, version, sha256 = null } = pkg;
  await db().package.create({
    data: { id: packageId, fileName, version, source: 'upload', sha256, createdBy: 'anna' },
  });
  await db().cluster.update({
    where: { id: clusterId },
    data: { packageId, licenceId: await storeLicence() },
  });
}

/** Starts Deck's database and engine for the sandbox's hosts. Returns a function that stops both. */
export async function openWorld(hosts = 1): Promise<() => Promise<void>> {
  if (addresses.length < hosts) throw new Error(`needs the sandbox with ${hosts} hosts`);
  const close = await freshDatabase();
  setSandboxSources();
  registerOperations();
  await addHosts();
  await startEngine();
  return async () => {
    await stopEngine();
    await close();
  };
}

/**
 * Runs `openWorld` on empty hosts for a test file, before its later hooks. `tidy` runs after the world closes and
 * before the hosts are emptied.
 */
export function withWorld(tidy?: () => Promise<unknown>): void {
  let close = async () => {};
  beforeAll(async () => {
    await emptyHosts();
    close = await openWorld();
  });
  afterAll(async () => {
    await close();
    await tidy?.();
    await emptyHosts();
  });
}

/** Like `withWorld`, for node changes. The changes are recorded, but their backups are not. */
export function withNodesWorld(tidy?: () => Promise<unknown>): void {
  withWorld(tidy);
  beforeAll(() => {
    useSandboxBackups();
    setSetupStore(setupRecords);
  });
}

/** Cancels runs when they reach this action, until the action is registered again. */
export function cancelAt<A>(action: Action<A>): void {
  registerAction({
    ...action,
    apply: async ({ runId, signal }) => {
      await cancelRun({ runId, actor: anna });
      await untilStopped(signal);
    },
  });
}

/** Returns the lines that a run has logged. */
export async function logOf(runId: string): Promise<string> {
  const lines = await db().runLog.findMany({ where: { runId }, orderBy: { seq: 'asc' } });
  return lines.map(({ text }) => text).join('\n');
}
