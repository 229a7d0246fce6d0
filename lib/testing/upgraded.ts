import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import { registerOperations } from '@/lib/registry/register';
import { json } from '@/lib/runs/store';
import { freshDatabase } from '@/lib/testing/runs/database';
import { storeCluster } from './rows';
import type { DatabaseOptions } from './test-database';
import { planUpgrade, settings } from './upgrade-plans';

/** Nothing listens on these addresses. */
export const addresses = ['127.0.0.5', '127.0.0.6', '127.0.0.7'];
const spec = defaultHaSpec(addresses.map((address, at) => ({ name: `P${at + 1}`, address })));

/** A cluster in a fresh database whose upgrades exist only as rows. No run is executed. */
export type UpgradeWorld = Awaited<ReturnType<typeof upgradeWorld>>;

async function addPackage(version: string): Promise<string> {
  const fileName = `DolphinDB_Linux64_V${version}.zip`;
  const url = `http://127.0.0.1:9/${fileName}`;
  const made = await db().package.create({
    data: { fileName, version, source: 'download', url, createdBy: 'anna' },
  });
  return made.id;
}

/**
 * Creates an `UpgradeWorld` with all actions registered. `packages` holds the ids of the old and new package.
 * `planned` is the cluster in the form that planners take.
 */
export async function upgradeWorld(options?: DatabaseOptions) {
  const remove = await freshDatabase(options);
  registerOperations();
  const packages: [string, string] = [await addPackage('2.00.11.3'), await addPackage('2.00.12.1')];
  const { clusterId } = await storeCluster(spec, { packageId: packages[0] });
  const planned = {
    cluster: { id: clusterId, name: 'demo', installDir: '/opt/dolphindb', spec },
    hosts: addresses.map((address) => ({ id: address, address })),
  };
  return { clusterId, packages, planned, remove };
}

/** Adds an upgrade whose run finished with the given outcome, with the steps of these stages done. */
export async function addUpgrade(
  { clusterId, packages, planned }: UpgradeWorld,
  id: string,
  status: string,
  done: (stage: string) => boolean,
): Promise<void> {
  const plan = planUpgrade(planned, {
    upgradeId: id,
    backupId: `b${id}`,
    package: {
      id: packages[1],
      version: '2.00.12.1',
      variant: '',
      fileName: 'new.zip',
      source: 'download',
      url: 'http://127.0.0.1:9/new.zip',
    },
  });
  const run = await db().run.create({
    data: { clusterId, kind: 'upgrade', status, plan: json(plan), requestedBy: 'anna' },
  });
  const steps = plan.stages.flatMap((stage) => stage.steps.map((step) => ({ stage, step })));
  for (const [position, { stage, step }] of steps.entries())
    await db().runStep.create({
      data: {
        runId: run.id,
        key: step.key,
        stageKey: stage.key,
        position,
        status: done(stage.key) ? 'succeeded' : 'pending',
        attempt: done(stage.key) ? 1 : 0,
      },
    });
  await db().upgrade.create({
    data: {
      id,
      clusterId,
      createdAt: run.createdAt,
      method: 'own',
      runId: run.id,
      backupId: `b${id}`,
      fromPackageId: packages[0],
      fromVersion: '2.00.11.3',
      toPackageId: packages[1],
      toVersion: '2.00.12.1',
      findings: [],
      settings: json(settings),
      createdBy: 'anna',
    },
  });
}

/** Records the backup of such an upgrade. */
export const addBackup = ({ clusterId }: UpgradeWorld, id: string) =>
  db().backup.create({
    data: {
      id,
      clusterId,
      kind: 'upgrade',
      consistency: 'stopped',
      places: [],
      sizeBytes: 0,
      createdBy: 'anna',
    },
  });
