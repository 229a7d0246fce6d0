// @needs hosts=0 unzip
import { cpSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { verifyPassword } from 'better-auth/crypto';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { openSecrets } from '@/lib/alerts/channels/channel-secrets';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { getCluster, listClusters } from '@/lib/cluster/records/queries';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { getRevision, listRevisions } from '@/lib/cluster/revisions/history';
import { listUsers } from '@/lib/identity/auth/update-user';
import { targetFor } from '@/lib/inventory/hosts/target';
import { listBackups } from '@/lib/operations/metadata-backup/store';
import { upgradePage } from '@/lib/operations/upgrade/queries';
import { db } from '@/lib/platform/db/client';
import { backUpWhenDue, dailyBackupState } from '@/lib/platform/db/daily-backup';
import { getRunView } from '@/lib/runs/queries';
import { reconcileRuns } from '@/lib/runs/reconcile';
import { resumeRun } from '@/lib/runs/resume';
import { dirForFile } from '@/lib/testing/temp-dir';
import { RELEASES } from './fixtures.ts';
import {
  expectEveryStepToLoad,
  expectNoRowLost,
  releaseOpener,
  reopenWithNewKey,
  storedText,
} from './open-release.ts';

const work = dirForFile('deck-released-');
const openRelease = releaseOpener();

describe.each(RELEASES)('the data directory of %s', (commit) => {
  const dir = path.join(work, commit);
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

  beforeAll(() => openRelease(commit, dir));

  test('keeps every row', () => expectNoRowLost(commit, dir));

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
    expect(await storedText(dir)).not.toContain('Fixture-s3-secret');
  });

  test('can resume the interrupted run and the paused upgrade, and loads every stored step', async () => {
    expect(await reconcileRuns()).toHaveLength(1);
    const open = await db().run.findMany({
      where: { status: { not: 'succeeded' } },
      orderBy: { createdAt: 'asc' },
    });
    expect(open.map(({ status }) => status)).toEqual(['paused', 'interrupted']);
    await expectEveryStepToLoad();
    // The engine is not started: the hosts of the fixture are gone.
    for (const { id } of open) {
      await resumeRun({ runId: id, actor: { userName: 'admin', role: 'administrator' } });
      expect((await getRunView(id)).status).toBe('queued');
    }
  });

  test('is backed up once a day, and the newest seven are kept', async () => {
    const daily = () => readdirSync(path.join(dir, 'backups')).filter((name) => name.includes('daily'));
    const nameOn = (day: number) => `deck-daily-2030010${day}T030000Z.zip`;
    const fileOn = (day: number) => path.join(dir, 'backups', nameOn(day));
    const passDay = async (day: number) => {
      for (const hour of ['03', '23']) await backUpWhenDue(new Date(`2030-01-0${day}T${hour}:00:00Z`));
      expect(dailyBackupState().failure).toBeUndefined();
    };
    await passDay(1);
    expect(daily()).toEqual([nameOn(1)]);
    // Each backup starts a process, so the days in between get copies.
    for (let day = 2; day <= 7; day++) cpSync(fileOn(1), fileOn(day));
    await passDay(8);
    expect(daily()).toEqual([2, 3, 4, 5, 6, 7, 8].map(nameOn));
    // A clock that is ahead deletes nothing, and its backup displaces none afterwards.
    await backUpWhenDue(new Date('2031-01-01T03:00:00Z'), true);
    expect(daily()).toHaveLength(8);
    await passDay(9);
    expect(daily()).toEqual([...[3, 4, 5, 6, 7, 8, 9].map(nameOn), 'deck-daily-20310101T030000Z.zip']);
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
    await reopenWithNewKey(dir);
    expect(await secrets()).toEqual({ ...before, launches: [launch] });
  });
});
