// Stored clusters in containers, for test files that declare `@needs docker`.

import { afterAll, beforeAll } from 'vitest';
import { storeLayout } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec, type LayoutOptions } from '@/lib/core/topology/defaults';
import { deploy } from '@/lib/operations/deploy/operation';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import type { Operation } from '@/lib/operations/operation';
import { setupRecords } from '@/lib/operations/scaling/record';
import { setSetupStore } from '@/lib/operations/scaling/setup-store';
import { db } from '@/lib/platform/db/client';
import { NO_OPTIONS } from '@/lib/testing/no-options';
import { ended } from '@/lib/testing/runs/plans';
import { emptyEngine, imageOf } from './images';
import { addresses, emptyHosts } from './sandbox';
import { admin, beginAccepting, openWorld, storeDraft, storeLicence } from './world';

interface Options extends LayoutOptions {
  name?: string;
  dir?: string;
  version?: string;
  dfsMetaDir?: string;
  /** How many of the sandbox's hosts to use. */
  hosts?: number;
  /** Added to cluster.cfg. */
  nodeSettings?: Record<string, string>;
}

/** Starts Deck's database and engine for a test file, on hosts without containers. */
export function withContainerWorld(): void {
  let close = async () => {};
  beforeAll(async () => {
    await emptyEngine();
    await emptyHosts();
    close = await openWorld(1);
    setBackupStore(backupRecords);
    setSetupStore(setupRecords);
  });
  afterAll(async () => {
    await close();
    await emptyEngine();
  });
}

/** Builds a version's image for the hosts to pull, and stores it as a package, once. Returns the package's id. */
export async function imagePackage(version: string): Promise<string> {
  const known = await db().package.findFirst({ where: { version, image: true } });
  if (known) return known.id;
  const { fileName, source } = imageOf(version);
  const data = { fileName, version, source, image: true, arch: '', createdBy: 'anna' };
  return (await db().package.create({ data })).id;
}

/** Runs an operation with every confirmation given, and returns the run's id. Throws unless it succeeds. */
export async function succeed<I extends { clusterId: string }, F, S>(
  operation: Operation<I, F, S>,
  input: NoInfer<I>,
): Promise<string> {
  const run = await ended(await beginAccepting(operation, input, admin));
  if (run.status !== 'succeeded') throw new Error(`${operation.kind}: ${JSON.stringify(run.error)}`);
  return run.id;
}

/** Deploys a cluster in containers and returns its id. By default it has one host, with `datanode1` on port 8802. */
export async function deployContainers(options: Options = {}): Promise<string> {
  const { name = 'demo', dir = '/opt/dolphindb', version = '3.00.2', hosts = 1, nodeSettings = {} } = options;
  const used = addresses.slice(0, hosts).map((address, at) => ({ name: `P${at + 1}`, address }));
  const spec = defaultHaSpec(used, { computeNodesPerHost: 0, ...options });
  spec.nodeSettings = [
    ...spec.nodeSettings.filter((setting) => !(setting.name in nodeSettings)),
    ...Object.entries(nodeSettings).map(([name, value]) => ({ name, value })),
  ];
  if (options.dfsMetaDir) spec.controllerSettings.dfsMetaDir = options.dfsMetaDir;
  const clusterId = await storeDraft(name, dir, spec);
  const data = { packageId: await imagePackage(version), licenceId: await storeLicence() };
  await db().cluster.update({ where: { id: clusterId }, data });
  await storeLayout(db(), clusterId);
  await succeed(deploy, { clusterId, until: 'start', options: NO_OPTIONS });
  return clusterId;
}
