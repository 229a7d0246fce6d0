// @needs hosts=1

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import Database from 'libsql';
import { expect, test } from 'vitest';
import { getCluster } from '@/lib/cluster/records/queries';
import { createDraft } from '@/lib/operations/deploy/create-draft';
import { updateDraft } from '@/lib/operations/deploy/update-draft';
import { addUpgrade, upgradeWorld } from '@/lib/testing/upgraded';
import { db } from './client';

const actor = { userId: 'u', userName: 'anna', role: 'administrator' } as const;
const stored = () =>
  db().installation.findMany({ orderBy: [{ clusterId: 'asc' }, { hostId: 'asc' }, { number: 'asc' }] });

/** Reverts the database to its state before installations were stored, and migrates it. */
async function migrateAgain(): Promise<void> {
  await db().$disconnect();
  const file = join(process.env.DECK_DATA ?? '', 'deck.db');
  const database = new Database(file);
  database.exec('DROP TABLE Installation; ALTER TABLE Cluster DROP COLUMN deployedAt');
  const since = ['0008_installations', '0011_watched_only'].map((name) => `'${name}'`).join();
  database.exec(`DELETE FROM _prisma_migrations WHERE migration_name IN (${since})`);
  database.close();
  execFileSync(process.execPath, ['server/database/migrate.mjs', file]);
}

test('migrating an old database backfills installation directories and marks deployed clusters', async () => {
  // PostgreSQL's migrations start after this one.
  const world = await upgradeWorld({ sqliteOnly: true });
  await addUpgrade(world, 'u1', 'failed', (stage) => stage !== 'verify');
  const plan = { version: 1, kind: 'deploy', title: { en: '', zh: '' }, stages: [], complete: true };
  const endedAt = new Date('2026-01-02T03:04:05Z');
  const deployed = { kind: 'deploy', status: 'succeeded', requestedBy: 'anna', clusterId: world.clusterId };
  await db().run.create({ data: { ...deployed, plan, endedAt } });
  const others = (await db().host.findMany()).slice(1);
  const names = { name: 'db4', address: '127.0.0.8', nodeAddress: 'db4.example' };
  const added = await db().host.create({ data: { ...names, credentialId: others[0]?.credentialId ?? '' } });
  const hostIds = [...others, added].map(({ id }) => id);
  await createDraft({ name: 'begun', hostIds }, actor);
  const crowded = await createDraft({ name: 'crowded', hostIds }, actor);
  const { spec, revision } = await getCluster(crowded);
  const [first] = spec.hosts;
  const nodes = spec.nodes.map((node) =>
    node.role === 'controller' ? { ...node, host: first?.address ?? '' } : node,
  );
  await updateDraft({ id: crowded, revision, installDir: '/srv/ddb', spec: { ...spec, nodes } }, actor);
  const partial = { ...deployed, clusterId: crowded, plan: { ...plan, complete: undefined } };
  await db().run.create({ data: { ...partial, endedAt } });

  const before = await stored();
  expect(
    before
      .filter(({ clusterId }) => clusterId === crowded)
      .map(({ dir }) => dir)
      .sort(),
  ).toEqual(['/srv/ddb', '/srv/ddb', '/srv/ddb_1', '/srv/ddb_2', '/srv/ddb_3']);
  await migrateAgain();
  expect(await stored()).toEqual(before);
  expect(await db().cluster.findMany({ where: { deployedAt: { not: null } } })).toMatchObject([
    { id: world.clusterId, deployedAt: endedAt },
  ]);
  expect(await db().upgrade.count()).toBe(1);
  await world.remove();
});
