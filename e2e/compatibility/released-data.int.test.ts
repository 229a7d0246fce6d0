import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { verifyPassword } from 'better-auth/crypto';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { openSecrets } from '@/lib/alerts/channel-secrets';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { getCluster, listClusters } from '@/lib/cluster/records/queries';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { getRevision, listRevisions } from '@/lib/cluster/revisions/history';
import { listUsers } from '@/lib/identity/auth/update-user';
import { targetFor } from '@/lib/inventory/hosts/target';
import { listBackups } from '@/lib/operations/metadata-backup/store';
import { upgradePage } from '@/lib/operations/upgrade/queries';
import { refuseOtherKey } from '@/lib/platform/db/check-key';
import { db } from '@/lib/platform/db/client';
import { copyToPostgresql } from '@/lib/platform/db/copy-to-postgresql';
import { backUpWhenDue, dailyBackupState } from '@/lib/platform/db/daily-backup';
import { rotateKey } from '@/lib/platform/db/rotate-key';
import { sealStored } from '@/lib/platform/db/seal-stored';
import { allActions } from '@/lib/registry/actions';
import { parsePlan } from '@/lib/runs/plan-schema';
import { getRunView } from '@/lib/runs/queries';
import { reconcileRuns } from '@/lib/runs/reconcile';
import { bindStep, registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { type Postgresql, startPostgresql } from '@/lib/testing/postgresql';
import { dirForFile } from '@/lib/testing/temp-dir';
import { writeBackup } from '@/server/database/backup.mjs';
import { query, RELEASES, unpackRelease } from './fixtures.ts';

const work = dirForFile('deck-released-');

/** Forgets the database client, the key and the settings, as a restart does. */
async function restart(dataDir: string) {
  const { deckSingletons } = globalThis as { deckSingletons?: Map<string, unknown> };
  if (deckSingletons?.has('db')) await db().$disconnect();
  deckSingletons?.clear();
  process.env.DECK_DATA = dataDir;
  for (const action of allActions) registerAction(action);
}

let server: Postgresql;
beforeAll(async () => {
  server = await startPostgresql();
});
afterAll(() => server.remove());

const cases = ['SQLite', 'PostgreSQL'].flatMap((database) => RELEASES.map((commit) => [commit, database]));

describe.each(cases)('the data directory of %s on %s', (commit, database) => {
  const dir = path.join(work, `${commit}-${database}`);
  const original = `${dir}-original`;
  const cluster = () => db().cluster.findFirstOrThrow({ where: { name: 'market-data' } });

  async function secrets() {
    const { id } = await cluster();
    const hosts = await db().host.findMany();
    return {
      logins: JSON.stringify(await Promise.all(hosts.map((host) => targetFor(host.id)))),
      account: await consoleAccount(id, hosts),
      channel: openSecrets(await db().alertChannel.findFirstOrThrow()),
      revision: JSON.stringify(await getRevision(id, 2)),
      launches: await launchStore().records(id),
      plans: (await db().run.findMany()).map(({ plan }) => plan),
    };
  }

  beforeAll(async () => {
    cpSync(unpackRelease(commit, dir), original, { recursive: true });
    process.env.DECK_DATABASE_URL = database === 'PostgreSQL' ? await server.newDatabase() : '';
    await restart(dir);
    if (database === 'PostgreSQL') await copyToPostgresql(dir, { root: '.' });
    else execFileSync(process.execPath, ['server/database/migrate.mjs', path.join(dir, 'deck.db')]);
    await refuseOtherKey();
    await sealStored();
  });
  afterAll(() => db().$disconnect());

  test('keeps every row', async () => {
    for (const { name } of query(
      original,
      "SELECT name FROM sqlite_master WHERE type = 'table' AND name GLOB '[A-Z]*'",
    )) {
      const count = `SELECT count(*) AS n FROM "${name}"`;
      const [now] = await db().$queryRawUnsafe(count);
      expect(Number(now.n), name).toBeGreaterThanOrEqual(query<{ n: number }>(original, count)[0].n);
    }
    expect(query(dir, 'PRAGMA foreign_key_check')).toEqual([]);
  });

  test('keeps its users and their passwords', async () => {
    const users = await listUsers();
    expect(users.map(({ username, role }) => `${username} ${role}`)).toEqual([
      'admin administrator',
      'otto operator',
      'vera viewer',
    ]);
    const { password } = await db().account.findFirstOrThrow({ where: { userId: users[0]?.id } });
    expect(await verifyPassword({ hash: password ?? '', password: 'correct-horse-9' })).toBe(true);
  });

  test('shows the cluster with its revisions, backups and open upgrade, and both drafts', async () => {
    const all = await listClusters();
    expect(all.map(({ name }) => name).sort()).toEqual(['market-data', 'research', 'staging']);
    for (const { id } of all) expect((await getCluster(id)).spec.nodes).toHaveLength(12);
    const { id } = await cluster();
    expect((await resolveCluster(id)).installations).toHaveLength(3);
    expect(await listRevisions(id)).toHaveLength(2);
    expect((await listBackups(id)).map(({ note }) => note)).toContain('before the upgrade');
    const upgrade = await db().upgrade.findFirstOrThrow();
    expect(JSON.stringify(await upgradePage(id))).toContain(upgrade.id);
  });

  test('decrypts every secret, and stores none in plain text', async () => {
    expect(await secrets()).toMatchObject({
      logins: expect.stringContaining('sandbox-Root-1'),
      account: { user: 'admin', password: expect.stringMatching(/./) },
      channel: { secret: 'Fixture-hook-secret' },
      revision: expect.stringContaining('s3SecretAccessKey=Fixture-s3-secret'),
    });
    await writeBackup(dir, `${dir}/all.zip`);
    // Reading the file in this process would release SQLite's locks on it.
    const stored =
      database === 'SQLite'
        ? execFileSync('cat', [`${dir}/deck.db`], { maxBuffer: 1e8 })
        : execFileSync('unzip', ['-p', `${dir}/all.zip`, 'deck.db'], { maxBuffer: 1e8 });
    expect(stored.toString('latin1')).not.toContain('Fixture-s3-secret');
  });

  test('can resume the interrupted run and the paused upgrade, and loads every stored step', async () => {
    expect(await reconcileRuns()).toHaveLength(1);
    const open = await db().run.findMany({
      where: { status: { not: 'succeeded' } },
      orderBy: { createdAt: 'asc' },
    });
    expect(open.map(({ status }) => status)).toEqual(['paused', 'interrupted']);
    for (const { plan } of await db().run.findMany())
      for (const step of parsePlan(plan).stages.flatMap(({ steps }) => steps))
        expect(() => bindStep(step).describe(), step.key).not.toThrow();
    // The engine is not started: the hosts of the fixture are gone.
    for (const { id } of open) {
      await resumeRun({ runId: id, actor: { userName: 'admin', role: 'administrator' } });
      expect((await getRunView(id)).status).toBe('queued');
    }
  });

  test('is backed up once a day, and the newest seven are kept', async () => {
    const daily = () => readdirSync(path.join(dir, 'backups')).filter((name) => name.includes('daily'));
    for (let day = 1; day <= 8; day++)
      for (const hour of ['03', '23']) await backUpWhenDue(new Date(`2030-01-0${day}T${hour}:00:00Z`));
    expect(dailyBackupState().failure).toBeUndefined();
    expect(daily()).toEqual([2, 3, 4, 5, 6, 7, 8].map((day) => `deck-daily-2030010${day}T030000Z.zip`));
  });

  test('reports why its daily backup failed', async () => {
    vi.stubEnv('DECK_BACKUP_DIR', path.join(dir, 'key', 'backups'));
    await backUpWhenDue();
    vi.stubEnv('DECK_BACKUP_DIR', undefined);
    expect(dailyBackupState().failure).toMatch(/^ENOTDIR.*backups'$/);
  });

  test('has the same secrets after the key is rotated', async () => {
    const launch = { alias: 'agent1', hostId: (await db().host.findFirstOrThrow()).id };
    await launchStore().save((await cluster()).id, launch);
    const before = await secrets();
    const key = readFileSync(path.join(dir, 'key'), 'utf8');
    await restart(dir);
    expect(await rotateKey(dir)).toMatchObject({ unreadable: [] });
    expect(readFileSync(path.join(dir, 'key'), 'utf8')).not.toBe(key);
    await refuseOtherKey();
    expect(await secrets()).toEqual({ ...before, launches: [launch] });
  });
});
