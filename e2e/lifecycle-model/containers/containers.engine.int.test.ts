// @needs hosts=1 docker
import { afterAll, describe, expect, test } from 'vitest';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { deployContainers, withContainerWorld } from '@/lib/testing/container-cluster';
import { hasEngine } from '@/lib/testing/images';
import { addresses, everywhere } from '@/lib/testing/sandbox';
import { picker } from '../../hand-built/random';
import { Administrator } from '../administrator';
import { DISK } from '../hosts';
import { VERSIONS } from '../layouts';
import { inTurn, live, prepareStep, seedsOr } from '../life';
import { Model } from '../model';
import { type Hazard, hazardsOf } from './changes';
import { ContainerHosts, DATA_DISK } from './hosts';
import { type Step, steps } from './steps';

const LAYOUTS = [
  { name: 'one server', options: { hosts: 1 } },
  { name: 'one server with three controllers', options: { hosts: 1, ha: true, dataNodesPerHost: 2 } },
  { name: 'three servers', options: { hosts: 3 } },
];

/** Any five successive seeds cover every step and hazard. Further hazards are random. */
const LIVES: { steps: Step[]; hazards: Hazard[] }[] = [
  {
    steps: ['restart', 'down'],
    hazards: [
      'a typo in the override',
      'a mount that hides the chunks',
      'no image in .env',
      'a missing data disk',
    ],
  },
  { steps: ['restore', 'addDisk', 'downAndUp'], hazards: ['an anonymous volume that hides the metadata'] },
  {
    steps: ['rollingRestart', 'reboot'],
    hazards: ['a newer image in .env', 'a reboot without the data disk'],
  },
  { steps: ['upgradeAndRollBack', 'stopAndPrune'], hazards: ['a pinned image'] },
  { steps: ['upgradeAndRestoreConfiguration', 'downAndUp'], hazards: [] },
];

describe.runIf(hasEngine()).each(seedsOr('1'))('container seed %i', (seed) => {
  const { name, options } = inTurn(LAYOUTS, seed - 1);
  const life = inTurn(LIVES, seed - 1);
  const hosts = new ContainerHosts(seed % 2 === 1);
  const layout = hosts.hasDataDisk ? `${name}, with a data disk` : name;
  afterAll(() => everywhere(`rm -rf ${DISK}`));
  withContainerWorld();

  test(`no run loses rows or files, succeeds without the data or causes a foreseeable outage (${layout})`, async () => {
    expect(addresses.length, 'hosts in the sandbox').toBeGreaterThanOrEqual(options.hosts);
    setBackupStore(backupRecords);
    const model = new Model();
    await everywhere(`mkdir -p ${DATA_DISK}`);
    const clusterId = await deployContainers({
      ...options,
      version: VERSIONS.first,
      nodeSettings: hosts.hasDataDisk ? { volumes: `${DATA_DISK}/<ALIAS>` } : {},
    });
    const admin = new Administrator(clusterId, hosts, model, picker(seed), (state) =>
      hazardsOf(hosts, state),
    );
    for (const hazard of life.hazards) admin.due.add(hazard);
    model.note(`container seed ${seed} (${layout})`);
    await live(admin, async () => {
      await admin.listNodes();
      await admin.clients.create('olap', 'OLAP');
      await admin.clients.create('tsdb', 'TSDB');
      for (const step of life.steps) {
        await prepareStep(admin);
        await steps[step](admin);
      }
      expect([...admin.due], 'hazards that no run met').toEqual([]);
    });
  });
});
