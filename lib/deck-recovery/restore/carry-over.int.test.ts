// @needs hosts=0 postgresql
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { query, unpackRelease } from '@/e2e/compatibility/fixtures';
import { withdrawRequest } from '@/lib/change-control/decide';
import { dependenceOf } from '@/lib/change-control/independence';
import { rulesOf } from '@/lib/change-control/rules';
import { createUser } from '@/lib/identity/auth/create-user';
import { deleteUser, listUsers, updateUser } from '@/lib/identity/auth/update-user';
import { enrol, offerAuthenticator } from '@/lib/identity/sign-in/two-factor/enrol';
import { resetTwoFactor } from '@/lib/identity/sign-in/two-factor/remove';
import { spendCode } from '@/lib/identity/sign-in/two-factor/verify';
import { createToken, revokeToken } from '@/lib/identity/tokens/tokens';
import { db } from '@/lib/platform/db/client';
import { copyToPostgresql } from '@/lib/platform/db/copy-to-postgresql';
import { rotateKey } from '@/lib/platform/db/rotate-key';
import { createMetricsToken, isMetricsToken } from '@/lib/platform/settings/metrics-token';
import { restoreHold } from '@/lib/platform/settings/restore-hold';
import { outcome } from '@/lib/testing/outcome';
import { type Postgresql, startPostgresql } from '@/lib/testing/postgresql';
import {
  migrateDirectory,
  openDeck,
  requestTo,
  stopDeck,
  tokenAnswer,
  userNamed,
} from '@/lib/testing/released-access';
import { admin, atStartTime, confirm, items, withRestorableDeck } from '@/lib/testing/restorable-deck';
import { authenticatorCode } from '@/lib/testing/sign-in/authenticator';
import { restoreBackup } from './restore-backup';

const { deck, backUp, restore } = withRestorableDeck();

const idOf = async (name: string) => (await userNamed(name)).userId;
const revoke = async (name: string) =>
  revokeToken(await db().apiToken.findFirstOrThrow({ where: { name } }), await admin());
const users = async () =>
  (await listUsers()).map(({ username, role, clusters, disabled }) =>
    [username, role, ...Object.values(clusters), ...(disabled ? ['disabled'] : [])].join(' '),
  );

const auditLog = () => db().auditEntry.findMany({ orderBy: { id: 'asc' } });

let server: Postgresql;
beforeAll(async () => {
  server = await startPostgresql();
});
afterAll(() => server.remove());

test.each(['SQLite', 'PostgreSQL'])(
  'what was cancelled or tightened stays so on %s, under another key',
  async (database) => {
    if (database === 'PostgreSQL') {
      deck.url = await server.newDatabase();
      await openDeck(deck.data, deck.url);
      await copyToPostgresql(deck.data, { root: '.' });
    }
    const actor = await admin();
    const { clusterId, rules } = await db().changePolicy.findFirstOrThrow();
    await revoke('ci');
    await withdrawRequest(await requestTo('stop'), await userNamed('otto'));
    await resetTwoFactor(await idOf('otto'), actor);
    await deleteUser(await idOf('dana'), actor);
    await updateUser({ id: await idOf('ada'), disabled: true }, actor);
    await updateUser(
      { id: await idOf('otto'), role: 'viewer', clusters: { [clusterId]: 'administrator' } },
      actor,
    );
    const vera = await idOf('vera');
    await updateUser({ id: vera, clusters: {}, password: 'another-horse-10' }, actor);
    const { password } = await db().account.findFirstOrThrow({ where: { userId: vera } });
    const { key, ticket } = offerAuthenticator({ id: vera, name: 'vera' });
    await enrol({ id: vera }, { ticket, code: authenticatorCode(key) }, await userNamed('vera'));
    const frozen = { kind: 'frozen', from: '2027-01-01', to: '2027-01-03', note: '' };
    await db().changePolicy.updateMany({
      data: { rules: { ...Object(rules), approval: false, exceptions: [frozen] } },
    });
    await db().backupPolicy.updateMany({ data: { keepDaily: 30, keepMonthly: 1 } });
    const metrics = await createMetricsToken(actor);
    const log = await auditLog();
    await stopDeck();
    await rotateKey(deck.data);

    const printed = await restore(`${deck.template}/f2b796d.zip`);
    if (database === 'SQLite') {
      expect(query(deck.data, "SELECT * FROM _prisma_migrations WHERE migration_name > '0035'")).toEqual([]);
      migrateDirectory(deck.data);
    }
    expect(printed).toContain('The API token ci of admin stays revoked.');
    expect(printed).toContain('Audit entries kept from after the backup');
    const kept = await auditLog();
    expect(kept.slice(0, log.length)).toEqual(log);
    expect(kept.at(-1)).toMatchObject({ action: 'deck.restore', details: { backup: expect.any(String) } });
    expect(await dependenceOf(clusterId, actor, await userNamed('vera'))).toMatchObject({
      code: 'CHANGE-APPROVER-DEPENDENT',
    });
    expect(printed).toMatch(/Users on hold: 2\..*\nOnly admin can sign in/);
    expect((await restoreHold())?.comparison).toBe('compared');
    expect(await tokenAnswer(deck.secrets.deploy)).toContain('on hold');
    await confirm();
    expect(await tokenAnswer(deck.secrets.deploy)).toBe('works');
    for (const name of ['ci', 'report'] as const)
      expect(await tokenAnswer(deck.secrets[name])).toContain('revoked');
    expect(await atStartTime()).toBe('withdrawn');
    expect((await requestTo('stop')).payloadSealed).toBeNull();
    expect(await users()).toEqual([
      'ada administrator disabled',
      'admin administrator',
      'dana none operator disabled',
      'otto viewer operator',
      'vera viewer',
    ]);
    expect(await db().account.findFirstOrThrow({ where: { userId: vera } })).toMatchObject({ password });
    expect(await db().twoFactor.findMany()).toMatchObject([{ id: vera }]);
    expect(await outcome(spendCode(vera, authenticatorCode(key)))).toBe('done');
    expect(await rulesOf(clusterId)).toMatchObject({ approval: true, exceptions: [frozen] });
    expect(await db().backupPolicy.findFirstOrThrow()).toMatchObject({ keepDaily: 30, keepMonthly: 12 });
    expect([await isMetricsToken(deck.secrets.metrics), await isMetricsToken(metrics)]).toEqual([
      false,
      true,
    ]);
  },
);

test('a second restore, of a newer backup, loses nothing that the first one knew', async () => {
  const older = await backUp('older');
  const late = await createToken({ name: 'late', role: 'viewer', clusterIds: null, days: 9 }, await admin());
  await createUser({ username: 'nina', password: 'correct-horse-9', role: 'viewer' }, await admin());
  await createUser({ username: 'paul', password: 'correct-horse-9', role: 'viewer' }, await admin());
  const newer = await backUp('newer');
  await revoke('late');
  await revoke('ci');
  await deleteUser(await idOf('nina'), await admin());
  await updateUser({ id: await idOf('otto'), role: 'viewer' }, await admin());
  await restore(older);
  await confirm('token');
  await restore(newer);
  expect(await tokenAnswer(late.secret)).toContain('revoked');
  expect(await tokenAnswer(deck.secrets.ci)).toContain('revoked');
  expect(await tokenAnswer(deck.secrets.deploy)).toContain('on hold');
  expect(await users()).toEqual(
    expect.arrayContaining(['nina viewer disabled', 'otto viewer', 'paul viewer']),
  );
  expect((await restoreHold())?.comparison).toBe('partial');
});

test('the syslog server gets no kept entry twice, and a kept deletion does not count again', async () => {
  const data = { enabled: true, address: '127.0.0.1', port: 1, tls: false, sentId: 0, unfinished: [] };
  await db().syslogReceiver.deleteMany();
  await db().syslogReceiver.create({ data: { id: 'syslog', ...data } });
  const file = await backUp();
  const vera = await idOf('vera');
  await deleteUser(vera, await admin());
  const sentId = (await auditLog()).at(-1)?.id ?? 0;
  await db().syslogReceiver.updateMany({ data: { sentId } });
  await restore(file);
  expect(await db().syslogReceiver.findFirstOrThrow()).toMatchObject({ sentId });
  expect((await auditLog()).filter(({ id }) => id > sentId)).toMatchObject([{ action: 'deck.restore' }]);
  await updateUser({ id: vera, disabled: false }, await admin());
  const input = { name: 'again', role: 'viewer', clusterIds: null, days: 9 } as const;
  const { secret } = await createToken(input, await userNamed('vera'));
  await restore(await backUp('second'));
  expect(await tokenAnswer(secret)).toContain('on hold');
});

test('keeps the audit entries of both databases when their histories have parted', async () => {
  const older = await backUp('older');
  await updateUser({ id: await idOf('otto'), role: 'viewer' }, await admin());
  const newer = await backUp('newer');
  await restore(older, `${deck.work}/elsewhere`);
  await updateUser({ id: await idOf('ada'), password: 'another-horse-10' }, await admin());
  await restore(newer);
  await restore(newer);
  expect((await auditLog()).slice(-5).map(({ action, objectName }) => objectName ?? action)).toEqual([
    'otto',
    'deck.restore',
    'ada',
    'deck.restore',
    'deck.restore',
  ]);
});

test('says how to regain access when every administrator of the backup has lost that role', async () => {
  const file = await backUp();
  await createUser({ username: 'nina', password: 'correct-horse-9', role: 'administrator' }, await admin());
  for (const name of ['ada', 'admin'])
    await updateUser({ id: await idOf(name), role: 'viewer' }, await userNamed('nina'));
  expect(await restore(file)).toContain('deck reset-password admin');
  expect(await users()).toEqual(expect.arrayContaining(['ada viewer', 'admin administrator disabled']));
});

test('takes nothing from another installation or from a damaged file, and says so', async () => {
  const file = await backUp();
  const before = await users();
  expect(await restore(file, unpackRelease('0582a1a', `${deck.work}/other`))).toContain(
    'another installation',
  );
  expect(await users()).toEqual(before);
  mkdirSync(`${deck.work}/damaged`);
  writeFileSync(`${deck.work}/damaged/deck.db`, 'not a database');
  expect(await restore(file, `${deck.work}/damaged`)).toContain('could not be read');
  expect(await tokenAnswer(deck.secrets.ci)).toContain('on hold');
});

test('migrates a backup only if its version cannot store what is carried over', async () => {
  deck.data = unpackRelease('dfec42a', `${deck.work}/oldest`);
  const file = await backUp();
  migrateDirectory(deck.data);
  await openDeck(deck.data);
  await updateUser({ id: await idOf('otto'), role: 'viewer' }, await admin());
  await stopDeck();
  cpSync(deck.data, `${deck.work}/demoted`, { recursive: true });
  expect(await restoreBackup(file, `${deck.work}/demoted`, { root: '.' })).toMatchObject({
    isMigrated: false,
  });
  expect(query(`${deck.work}/demoted`, "SELECT role FROM User WHERE name = 'otto'")).toEqual([
    { role: 'viewer' },
  ]);
  const { id: clusterId } = await db().cluster.findFirstOrThrow();
  const rules = { approval: true, lockDirect: true, timeZone: 'UTC', windows: [], exceptions: [] };
  await db().changePolicy.create({ data: { clusterId, rules } });
  await restore(file);
  expect(await rulesOf(clusterId)).toMatchObject(rules);
  expect(await users()).toEqual(['admin administrator', 'otto viewer', 'vera viewer']);
  // That release's data has an interrupted run and a paused upgrade.
  expect((await items()).map(({ kind }) => kind).join(' ')).toBe(
    'resume resume user user clean-up deck-backups',
  );
});

test('a message that was sent after the backup is not sent again', async () => {
  const { id: channelId } = await db().alertChannel.create({
    data: {
      id: 'ops',
      name: 'ops',
      kind: 'webhook',
      enabled: true,
      severity: 'info',
      language: 'en',
      config: {},
    },
  });
  await db().announcement.deleteMany();
  await db().announcement.createMany({
    data: ['sent', 'unsent'].map((id) => ({ id, channelId, content: {} })),
  });
  const file = await backUp();
  await db().announcement.update({ where: { id: 'sent' }, data: { deliveredAt: new Date() } });
  await restore(file);
  expect(await db().announcement.findMany({ where: { deliveredAt: null } })).toMatchObject([
    { id: 'unsent' },
  ]);
});

test('DolphinDB accounts that were disabled or enabled after the backup stay so', async () => {
  const { id } = await db().cluster.findFirstOrThrow();
  const record = (disabledAccounts: string[]) =>
    db().cluster.update({ where: { id }, data: { disabledAccounts } });
  await record(['enabled-since']);
  const file = await backUp();
  await record(['leaver']);
  await restore(file);
  expect((await db().cluster.findUniqueOrThrow({ where: { id } })).disabledAccounts).toEqual(['leaver']);
});
