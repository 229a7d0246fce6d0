// @short a licence replacement
import { afterAll, beforeAll, test } from 'vitest';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { setSources, sources } from '@/lib/cluster/records/sources';
import { configView } from '@/lib/cluster/revisions/view';
import { setEntry } from '@/lib/core/config/edit';
import { changedSpec } from '@/lib/core/topology/change-nodes';
import { suggestHostNodes } from '@/lib/core/topology/change-nodes-defaults';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { addLicence } from '@/lib/inventory/licences/licences';
import { configure } from '@/lib/operations/configure/operation';
import { licence } from '@/lib/operations/licence/operation';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backup } from '@/lib/operations/metadata-backup/operation';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { nodes } from '@/lib/operations/scaling/operation';
import { setupRecords } from '@/lib/operations/scaling/record';
import type { SetupInput } from '@/lib/operations/scaling/schemas';
import { setSetupStore } from '@/lib/operations/scaling/setup-store';
import { db } from '@/lib/platform/db/client';
import { addresses, emptyHosts, licenceFile } from '@/lib/testing/sandbox';
import { beginAccepting, deployCluster, giveProgram, openWorld } from '@/lib/testing/world';
import { specOf, type Walk, walkOf } from './walk.ts';

const admin = { userId: 'u1', userName: 'anna', role: 'administrator' } as const;
const [first = '', ...others] = addresses;
let close: () => Promise<void>;
let id: string;
let walk: Walk;

beforeAll(async () => {
  await emptyHosts();
  close = await openWorld();
  setSetupStore(setupRecords);
  setBackupStore(backupRecords);
  id = await deployCluster(
    'one',
    '/opt/dolphindb',
    defaultHaSpec([{ name: 'P1', address: first }], { ha: true }),
  );
  await giveProgram(id);
  setSources({
    ...sources(),
    consoleAccount,
    licenceContent: async (licenceId) =>
      Buffer.from((await db().licence.findUniqueOrThrow({ where: { id: licenceId } })).content),
  });
  walk = walkOf(id);
});
afterAll(async () => {
  await close();
  await emptyHosts();
});

test('a backup can be completed after an interruption at each stage', () =>
  walk('Backup of the stopped cluster', () =>
    beginAccepting(backup('manual'), { clusterId: id, mode: 'stop', programs: false, note: '' }, admin),
  ));

test('a licence replacement can be completed after an interruption at each stage', async () => {
  const [, ...signature] = licenceFile('enterprise').toString().split('\n');
  const bytes = Buffer.from(
    [`2045.06.30,128,32,60,Deck Sandbox Enterprise,0,-1,,1`, ...signature].join('\n'),
  );
  const licenceId = await addLicence({ fileName: 'longer.lic', bytes }, admin);
  const request = { clusterId: id, licenceId, restart: 'full' } as const;
  await walk('Replacement of the licence', () => beginAccepting(licence, request, admin));
});

test('a configuration change can be completed after an interruption at each stage', async () => {
  await walk('Change of configuration, with a rolling restart', async () => {
    const { documents } = await configView(id, { fresh: true });
    const changed = documents
      .filter(({ kind }) => kind === 'cluster.cfg' || kind === 'controller.cfg')
      .map(({ key, kind, text, hash }) => ({
        key,
        text: setEntry(kind, text, 'maxConnections', '600'),
        baseHash: hash,
      }));
    const change = { clusterId: id, documents: changed, note: '', restart: 'rolling' } as const;
    return beginAccepting(configure, change, admin);
  });
});

test('adding two hosts can be completed after an interruption at each stage', async () => {
  let spec = await specOf(id);
  const requested: Pick<SetupInput, 'hosts' | 'add'> = { hosts: [], add: [] };
  for (const [at, address] of others.slice(0, 2).entries()) {
    const host = { name: `P${at + 2}`, address };
    const add = suggestHostNodes(spec, address, { controller: 1, datanode: 1, computenode: 0 });
    requested.hosts.push(host);
    requested.add.push(...add);
    spec = changedSpec(spec, { hosts: [host], add, remove: [] });
  }
  await walk('Change of nodes: two hosts join, each with a controller', () =>
    beginAccepting(
      nodes,
      { clusterId: id, ...requested, remove: [], start: true, restart: 'later', note: '' },
      admin,
    ),
  );
});
