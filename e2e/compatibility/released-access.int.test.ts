// @needs hosts=0
import { cpSync } from 'node:fs';
import { verifyPassword } from 'better-auth/crypto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { approveRequest } from '@/lib/change-control/decide';
import { rulesOf } from '@/lib/change-control/rules';
import { processRequests } from '@/lib/change-control/scheduler';
import { setLease } from '@/lib/core/access/lease';
import { migrateStored } from '@/lib/data-migrations/migrate';
import { listUsers } from '@/lib/identity/auth/update-user';
import { knownUsers } from '@/lib/identity/sign-in/identities';
import { activeProvider } from '@/lib/identity/sign-in/providers';
import { spendCode } from '@/lib/identity/sign-in/two-factor/verify';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { refuseOtherKey } from '@/lib/platform/db/check-key';
import { db } from '@/lib/platform/db/client';
import { copyToPostgresql } from '@/lib/platform/db/copy-to-postgresql';
import { LeaseStore } from '@/lib/platform/db/postgresql/lease-store';
import { sealStored } from '@/lib/platform/db/seal-stored';
import { isMetricsToken } from '@/lib/platform/settings/metrics-token';
import { reconcileRuns } from '@/lib/runs/reconcile';
import { policiesOf } from '@/lib/table-backups/restore-points/store';
import { startPostgresql } from '@/lib/testing/postgresql';
import {
  atFixtureTime,
  migrateDirectory,
  openDeck,
  requestTo,
  type Secrets,
  tokenAnswer,
  unpackAccess,
  userNamed,
} from '@/lib/testing/released-access';
import { authenticatorCode } from '@/lib/testing/sign-in/authenticator';
import { dirForTest } from '@/lib/testing/temp-dir';
import { usesPostgresql } from '@/lib/testing/test-database';
import { rowCounts } from './open-release.ts';

atFixtureTime();

async function expectEveryRow(original: string): Promise<void> {
  for (const { name, before, now } of await rowCounts(original)) expect(now, name).toBe(before);
}

async function expectSameAccess(secrets: Secrets): Promise<void> {
  await refuseOtherKey();
  await sealStored();
  await migrateStored();
  const { id: clusterId } = await db().cluster.findFirstOrThrow();
  expect(await listUsers()).toMatchObject([
    { username: 'ada', role: 'administrator' },
    { username: 'admin', role: 'administrator' },
    { username: 'dana', role: 'none', source: 'ldap', clusters: { [clusterId]: 'operator' } },
    { username: 'otto', role: 'operator' },
    { username: 'vera', role: 'viewer', clusters: { [clusterId]: 'operator' } },
  ]);
  const { userId } = await userNamed('otto');
  const { password } = await db().account.findFirstOrThrow({ where: { userId } });
  expect(await verifyPassword({ hash: password ?? '', password: 'correct-horse-9' })).toBe(true);
  // Ahead of the code that the last call used up.
  vi.setSystemTime(Date.now() + 60_000);
  await spendCode(userId, authenticatorCode(secrets.authenticator));
  expect(await activeProvider('ldap')).toMatchObject({ secret: 'Fixture-bind-secret' });
  expect(await knownUsers('ldap')).toMatchObject([
    { name: 'dana', groups: [expect.stringMatching(/^cn=dba/)] },
  ]);
  for (const name of ['ci', 'report', 'deploy'] as const)
    expect(await tokenAnswer(secrets[name])).toBe('works');
  expect(await tokenAnswer(secrets.leaked)).toContain('revoked');
  expect(await isMetricsToken(secrets.metrics)).toBe(true);
  expect(await rulesOf(clusterId)).toMatchObject({
    approval: true,
    timeZone: 'Asia/Shanghai',
    windows: [{ days: [1, 2, 3, 4, 5], from: '09:00', to: '15:00' }],
  });
  expect(await policiesOf(clusterId)).toMatchObject([
    { name: 'nightly', cron: '30 2 * * *', drillCron: '0 4 * * 0', keepMonthly: 12 },
  ]);
  expect(await backupSettings(clusterId)).toMatchObject({ enabled: true });
}

/** Approves the pending request. Its plan must still be the one that the old version fingerprinted. */
async function expectApproval(): Promise<void> {
  const { id, clusterId } = await requestTo('restart');
  const request = { id, clusterId };
  await expect(approveRequest(request, await userNamed('otto'))).rejects.toThrow('CHANGE-SELF-APPROVAL');
  expect(await approveRequest(request, await userNamed('dana'))).toMatchObject({ state: 'started' });
}

/** Lets the time of the approved request come, after a restart of Deck. */
async function expectScheduledStart(): Promise<void> {
  expect(await reconcileRuns()).toHaveLength(1);
  vi.setSystemTime((await requestTo('stop')).startAt ?? 0);
  await processRequests();
  expect(await requestTo('stop')).toMatchObject({ state: 'started', error: null });
  expect(await db().run.count()).toBe(2);
}

test.skipIf(usesPostgresql())(
  'tokens, a directory user, policies and requests of f2b796d work after the migration on SQLite',
  async () => {
    const work = dirForTest('deck-released-');
    const secrets = unpackAccess(`${work}/data`);
    cpSync(`${work}/data`, `${work}/original`, { recursive: true });
    migrateDirectory(`${work}/data`);
    await openDeck(`${work}/data`);
    await expectEveryRow(`${work}/original`);
    await expectSameAccess(secrets);
    await expectApproval();
    await expectScheduledStart();
  },
);

test.runIf(usesPostgresql())('they work on PostgreSQL too, and on a standby after the failover', async () => {
  const server = await startPostgresql();
  onTestFinished(() => server.remove());
  const url = await server.newDatabase();
  const work = dirForTest('deck-released-');
  const secrets = unpackAccess(`${work}/a`);
  cpSync(`${work}/a/key`, `${work}/b/key`);
  await openDeck(`${work}/a`, url);
  await copyToPostgresql(`${work}/a`, { root: '.' });
  await expectEveryRow(`${work}/a`);
  const store = new LeaseStore('.', url);
  onTestFinished(() => store.close());

  // This lease runs out at once, as that of a Deck that has hung.
  const first = await store.acquire({ name: 'a', url: 'http://a' }, 0);
  setLease(first);
  await expectSameAccess(secrets);
  await expectApproval();
  const second = await store.acquire({ name: 'b', url: 'http://b' }, 600_000);
  await expect(reconcileRuns()).rejects.toThrow('another Deck is active');

  await openDeck(`${work}/b`, url);
  setLease(second);
  await store.migrate(`${work}/b`);
  await expectSameAccess(secrets);
  await expectScheduledStart();
  setLease(undefined);
});
