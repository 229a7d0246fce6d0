import { beforeAll, expect, test } from 'vitest';
import { controllersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { deploy } from '@/lib/operations/deploy/operation';
import { backup } from '@/lib/operations/metadata-backup/operation';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { examineWhole } from '@/lib/operations/operation';
import { removedNodesOf } from '@/lib/operations/scaling/removed-nodes';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import { guardCreate } from '@/lib/runs/guards';
import { registerAction } from '@/lib/runs/registry';
import { saveBackupSettings } from '@/lib/table-backups/policies/save-schedule';
import { beginAccepting, resumeAccepting } from '@/lib/testing/case';
import { backUpOffsite, found, lose, succeeds, withRecoveryWorld } from '@/lib/testing/controller-recovery';
import { appendRows, askNode, createTable } from '@/lib/testing/data';
import { faultInTest } from '@/lib/testing/faults';
import { NO_OPTIONS } from '@/lib/testing/no-options';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { admin, cancelAt, giveProgram, storeDraft } from '@/lib/testing/world';
import { collectChunks } from './new-controller';
import { recoverController } from './operation';
import { setJobsAside } from './set-aside';

const spec = defaultHaSpec(
  addresses.slice(0, 2).map((address, at) => ({ name: `P${at + 1}`, address })),
  { ha: false, computeNodesPerHost: 0 },
);
const storage = '/opt/dolphindb/server/clusterDemo/data/datanode2/storage';
let clusterId: string;

const rows = async (name: string) =>
  Number(await askNode(addresses[1], 8802, `exec count(*) from loadTable("dfs://${name}", "t")`));

withRecoveryWorld();
beforeAll(async () => {
  clusterId = await storeDraft('one', '/opt/dolphindb', spec);
  buildPackage('3.00.2');
  await giveProgram(clusterId, packageOf('3.00.2'));
  await succeeds(
    beginAccepting(
      deploy,
      { clusterId, until: 'start', options: { ...NO_OPTIONS, services: true, dedicatedUser: true } },
      admin,
    ),
  );
  await createTable('dfs://kept');
  await askNode(addresses[0], 8800, 'createUser("early", "kept-secret")');
  const copyTo = { hostId: `host-${addresses[1]}`, dir: '/opt/dolphindb-copies' };
  await saveBackupSettings(clusterId, BackupSettings.parse({ copyTo }), admin);
  await succeeds(
    beginAccepting(backup('manual'), { clusterId, mode: 'running', programs: false, note: '' }, admin),
  );
  await askNode(
    addresses[1],
    8802,
    'createCatalog("trading"); createSchema("trading", "dfs://kept", "stock")',
  );
  await backUpOffsite(clusterId, 'datanode1');
  await appendRows('dfs://kept');
  await createTable('dfs://late');
  const databases = ['dfs://kept', 'dfs://late'].map((path) => ({ path, tables: ['t'] }));
  const known = { clusterId, databases, checkedAt: new Date() };
  await db().knownDatabases.upsert({ where: { clusterId }, create: known, update: known });
});

test('a controller that runs is not replaced, and a spare must be outside the cluster', async () => {
  expect(await found({ clusterId, from: 'tables' })).toHaveProperty('RECOVERY-STILL-RUNNING');
  expect(await found({ clusterId, from: 'metadata', host: addresses[2] })).toHaveProperty(
    'RECOVERY-STILL-RUNNING',
  );
  expect(await found({ clusterId, from: 'metadata', host: addresses[1] })).toHaveProperty('RECOVERY-SPARE');
});

test('the metadata way keeps rows newer than the copy, and nothing starts while it is unfinished', async () => {
  await lose(0);
  const asked = await found({ clusterId, from: 'metadata' });
  expect.soft(asked).toEqual({
    'RECOVERY-COLLECTS': expect.stringContaining('datanode2'),
    'RECOVERY-ACCOUNTS': expect.stringContaining('kept: user early'),
    'OPERATE-CONFIRM': expect.any(String),
  });
  const keyless = { clusterId, from: 'metadata', backupId: 'none' } as const;
  const { findings, plan } = await examineWhole(recoverController, keyless);
  expect
    .soft(findings.find(({ rule }) => rule === 'RECOVERY-ACCOUNTS')?.message.en)
    .toContain('jobs of all nodes');
  expect
    .soft(stepsOf(plan, setJobsAside).flatMap(({ args }) => args.directories))
    .toContainEqual({ parameter: 'jobs', path: storage.replace('storage', 'sysmgmt'), only: ['job*'] });
  cancelAt(collectChunks);
  const cancelled = await ended(
    await beginAccepting(recoverController, { clusterId, from: 'metadata' }, admin),
  );
  registerAction(collectChunks);
  expect(cancelled.status, JSON.stringify(cancelled.error)).toBe('cancelled');
  await expect(guardCreate(clusterId, 'start')).rejects.toMatchObject({ code: 'RECOVERY-UNFINISHED' });
  await succeeds(resumeAccepting(cancelled.id, admin));

  expect([await rows('kept'), await rows('late')]).toEqual([24, 12]);
  expect(await askNode(addresses[1], 8802, 'getSchemaByCatalog("trading").dbUrl[0]')).toBe('dfs://kept');
  expect(await askNode(addresses[0], 8800, '"early" in getUserList()')).toBe(true);
  expect(await onHost(0, `find ${storage.replace('datanode2', 'datanode1')}/CHUNKS/late -type f`)).toContain(
    '/12/',
  );
  expect(await onHost(1, `ls ${storage}/.deck-recovery-*/CHUNKS`)).toContain('late');
  await guardCreate(clusterId, 'start');
});

test('the tables way restores an off-site copy on a spare, and sets the surviving chunks aside', async () => {
  await lose(0);
  await onHost(1, `rm -rf ${storage}/.deck-recovery-*`);
  await faultInTest(0, 'firewall', '22', 'reject');
  expect(await found({ clusterId, from: 'tables' })).toHaveProperty('RECOVERY-HOST-SILENT');
  const input = { clusterId, from: 'tables', host: addresses[2] } as const;
  expect.soft(await found(input)).toEqual({
    'RECOVERY-HOST-GONE': expect.stringContaining(addresses[0]),
    'RECOVERY-ROWS-LOST': expect.stringMatching(/^dfs:\/\/kept\/t: .* UTC, 12 rows \(vault\)$/),
    'RECOVERY-TABLES-LOST': 'dfs://late/t',
    'RECOVERY-SETS-ASIDE': expect.stringContaining('datanode2'),
    'RECOVERY-ACCOUNTS': expect.any(String),
    'OPERATE-CONFIRM': expect.any(String),
  });
  await succeeds(beginAccepting(recoverController, input, admin));

  expect(await rows('kept')).toBe(12);
  expect(await askNode(addresses[1], 8802, 'getSchemaByCatalog("trading").dbUrl[0]')).toBe('dfs://kept');
  expect
    .soft(
      await onHost(2, 'find /opt/dolphindb ! -user dolphindb; systemctl is-active ddbagent-opt-dolphindb'),
    )
    .toMatch(/^active/);
  expect(await onHost(1, `ls ${storage}/.deck-recovery-*/CHUNKS`)).toContain('late');
  expect(controllersOf(await resolveCluster(clusterId))).toMatchObject([{ address: addresses[2] }]);
  expect(await removedNodesOf(clusterId)).toContainEqual(
    expect.objectContaining({ role: 'controller', address: addresses[0] }),
  );
  expect([await db().backupPolicy.count(), await db().backup.count()]).toEqual([1, 1]);
});
