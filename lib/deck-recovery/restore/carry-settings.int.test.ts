// @needs hosts=0 postgresql
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { unpackRelease } from '@/e2e/compatibility/fixtures';
import { openSecrets } from '@/lib/alerts/channels/channel-secrets';
import { createChannel } from '@/lib/alerts/channels/channels';
import { standardRule } from '@/lib/alerts/checks/list';
import { resetRule, rulesFor, saveRule } from '@/lib/alerts/rules/rules';
import { saveThreshold } from '@/lib/alerts/rules/thresholds';
import { listWaivers, revokeWaiver } from '@/lib/change-control/waivers';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { db } from '@/lib/platform/db/client';
import { copyToPostgresql } from '@/lib/platform/db/copy-to-postgresql';
import { rotateKey } from '@/lib/platform/db/rotate-key';
import { writeSetting } from '@/lib/platform/db/write-setting';
import { seal, unseal } from '@/lib/platform/secrets/seal';
import { restoreHold } from '@/lib/platform/settings/restore-hold';
import { saveDownloadBase } from '@/lib/platform/settings/settings';
import { loadStatusSettings } from '@/lib/platform/settings/status';
import { type Postgresql, startPostgresql } from '@/lib/testing/postgresql';
import { migrateDirectory, openDeck, stopDeck } from '@/lib/testing/released-access';
import { admin, confirm, items, withRestorableDeck } from '@/lib/testing/restorable-deck';

const { deck, backUp, restore } = withRestorableDeck();

let server: Postgresql;
beforeAll(async () => {
  server = await startPostgresql();
});
afterAll(() => server.remove());

const syslog = {
  id: 'syslog',
  enabled: true,
  address: '127.0.0.1',
  port: 1,
  tls: false,
  sentId: 1,
  unfinished: [],
};
const vault = { id: 'vault', name: 'vault', location: { kind: 's3', bucket: 'copies' } };

const channel = async (name: string, token: string): Promise<string> =>
  createChannel(
    {
      kind: 'webhook',
      name,
      enabled: true,
      severity: 'warning',
      language: 'en',
      preset: 'json',
      url: `http://127.0.0.1:1/${token}`,
    },
    await admin(),
  );

const waive = (clusterId: string, check: string): Promise<unknown> =>
  db().checkWaiver.create({ data: { clusterId, check, version: '3.00.2', createdBy: 'ada' } });

const questions = async (): Promise<string[]> =>
  (await items()).flatMap(({ kind, title, detail }) =>
    kind === 'setting' ? `${title.en}: ${detail.en}` : [],
  );

async function restoreUnderNewKey(file: string): Promise<string> {
  await stopDeck();
  await rotateKey(deck.data);
  return restore(file);
}

describe.each(['SQLite', 'PostgreSQL'])('on %s', (database) => {
  async function open(): Promise<string> {
    if (database === 'PostgreSQL') {
      deck.url = await server.newDatabase();
      await openDeck(deck.data, deck.url);
      await copyToPostgresql(deck.data, { root: '.' });
    }
    return (await db().cluster.findFirstOrThrow()).id;
  }

  test('stricter settings stay, without a question', async () => {
    const clusterId = await open();
    const actor = await admin();
    await db().offsiteTarget.create({ data: vault });
    await saveRule({ ...standardRule('node-down'), enabled: false, forS: 1 }, actor);
    await saveThreshold({ clusterId, kind: 'memory-high', threshold: 100 }, actor);
    const risk = { key: 'swap', severity: 'warning', subjects: [], reason: 'Known', createdBy: 'ada' };
    await db().acceptedRisk.create({ data: { clusterId, ...risk, endsAt: new Date('2030-01-01') } });
    for (const check of ['readiness', 'recovery']) await waive(clusterId, check);
    const file = await backUp();

    await db().cluster.updateMany({ data: { ownAccounts: true } });
    await db().syslogReceiver.create({ data: syslog });
    const context = 'offsite-target:vault:encryptionKey';
    await db().offsiteTarget.updateMany({
      data: { clusterIds: [clusterId], encryptionKeySealed: seal('Age-key-1', context) },
    });
    await resetRule('node-down', actor);
    await saveRule({ ...standardRule('disk-low'), enabled: false, threshold: 40 }, actor);
    await saveThreshold({ clusterId, kind: 'memory-high', threshold: null }, actor);
    await db().acceptedRisk.deleteMany();
    await revokeWaiver({ clusterId, check: 'readiness' }, actor);
    await waive(clusterId, 'replicas');
    const pin = { clusterId, site: 'db1:8800', trusted: { fingerprint: 'AA' } };
    await db().nodeCertificate.create({ data: { ...pin, configured: true } });
    const { startError: _, ...first } = await db().backupPolicy.findFirstOrThrow();
    const policy = { ...first, id: 'second', name: 'second', selection: [], offsiteTargetId: 'vault' };
    await db().backupPolicy.create({ data: policy });
    await writeSetting(db(), `backups:${clusterId}`, {
      ...(await backupSettings(clusterId)),
      enabled: false,
      keep: 99,
    });
    await writeSetting(db(), 'status', { historyD: 365, idleS: 600 });

    const printed = await restoreUnderNewKey(file);
    expect(await db().cluster.findFirstOrThrow()).toMatchObject({ ownAccounts: true });
    expect(await db().syslogReceiver.findMany()).toMatchObject([syslog]);
    const target = await db().offsiteTarget.findFirstOrThrow();
    expect([target.clusterIds, unseal(target.encryptionKeySealed ?? '', context)]).toEqual([
      [clusterId],
      'Age-key-1',
    ]);
    expect(Object.fromEntries((await rulesFor(clusterId)).map((rule) => [rule.kind, rule]))).toMatchObject({
      'node-down': { enabled: true, forS: 1 },
      'disk-low': { enabled: true, threshold: 40 },
      'memory-high': standardRule('memory-high'),
    });
    expect(await db().acceptedRisk.count()).toBe(0);
    expect(await listWaivers(clusterId)).toMatchObject([{ check: 'recovery' }]);
    expect(printed).toMatch(/Waiver of the check “readiness” .* It stays ended/);
    expect(printed).not.toContain('The backup waives');
    expect(await db().nodeCertificate.findMany()).toMatchObject([pin]);
    expect(await db().backupPolicy.findUnique({ where: { id: 'second' } })).toMatchObject(policy);
    expect(await items()).toContainEqual(expect.objectContaining({ kind: 'retention', id: 'second' }));
    expect(await backupSettings(clusterId)).toMatchObject({ enabled: true, keep: 99 });
    expect(await loadStatusSettings()).toMatchObject({ historyD: 365, idleS: 10 });
    expect(printed).toContain('Off-site target vault: The stricter setting stays.');
    expect(printed).toContain('Clusters that may use it: prod.');
    expect(printed).not.toContain('Age-key-1');
    expect(await questions()).toEqual([]);
  });

  test('other differences are named, and wait for confirmation even through a second restore', async () => {
    await open();
    await db().syslogReceiver.create({ data: syslog });
    const { id, name } = await db().host.findFirstOrThrow();
    await db().host.update({ where: { id }, data: { hostKey: 'SHA256:old' } });
    await channel('ops', 'Hook-1');
    const file = await backUp();

    await db().syslogReceiver.updateMany({ data: { port: 2 } });
    await db().host.update({ where: { id }, data: { hostKey: 'SHA256:new' } });
    await db().alertChannel.deleteMany();
    await channel('ops', 'Hook-2');
    const pager = await channel('pager', 'Hook-3');
    await saveDownloadBase('http://127.0.0.1:1/', await admin());
    const ldap = () => db().signInProvider.findFirstOrThrow();
    await db().signInProvider.updateMany({
      data: { config: { ...Object((await ldap()).config), url: 'ldaps://127.0.0.1:1' } },
    });

    const printed = await restoreUnderNewKey(file);
    const asked = await questions();
    expect(asked.toSorted()).toEqual([
      expect.stringMatching(/^Alert channel ops: .* now gone/),
      'Alert channel ops: It was deleted after the backup, and is now back.',
      'Alert channel pager: It is not in the backup, and has been kept.',
      'Audit forwarding: Port: changed back from 2 to 1.',
      `Host ${name}: Host key: still SHA256:new, although the backup has SHA256:old.`,
      expect.stringMatching(/^LDAP sign-in: .*url=ldaps:.* off until you confirm/),
      'Source of packages: Address: changed back from http://127.0.0.1:1/ to none.',
    ]);
    for (const line of asked) expect(printed).toContain(line);
    expect(JSON.stringify(await restoreHold())).not.toContain('Hook-');

    await restore(file);
    expect(await questions()).toEqual(asked);
    expect(openSecrets(await db().alertChannel.findUniqueOrThrow({ where: { id: pager } })).url).toContain(
      'Hook-3',
    );
    expect(await db().host.findUnique({ where: { id } })).toMatchObject({ hostKey: 'SHA256:new' });
    await confirm('token');
    expect((await ldap()).enabled).toBe(false);
    await confirm('setting');
    expect((await ldap()).enabled).toBe(true);
    expect(await questions()).toEqual([]);
  });

  test('a backup of the oldest version gets the settings that it has no columns for', async () => {
    deck.data = unpackRelease('dfec42a', `${deck.work}/oldest`);
    const file = await backUp();
    migrateDirectory(deck.data);
    await openDeck(deck.data);
    await open();
    await db().cluster.updateMany({ data: { ownAccounts: true } });
    await db().syslogReceiver.create({ data: syslog });
    await restore(file);
    expect(await db().cluster.count({ where: { ownAccounts: true } })).toBe(3);
    expect(await db().syslogReceiver.findMany()).toMatchObject([syslog]);
    expect(await questions()).toEqual([]);
  });
});

test('a waiver that comes back without a comparison is named', async () => {
  const { id: clusterId } = await db().cluster.findFirstOrThrow();
  await waive(clusterId, 'readiness');
  const file = await backUp();
  await stopDeck();
  for (const end of ['', '-wal', '-shm']) rmSync(`${deck.data}/deck.db${end}`, { force: true });
  expect(await restore(file)).toContain('The backup waives the check “readiness” for prod');
});

test.each(['c3e7e3a', '8390b43'])('an upgrade from %s alone changes no setting', async (commit) => {
  deck.data = unpackRelease(commit, `${deck.work}/released`);
  const file = await backUp();
  migrateDirectory(deck.data);
  await restore(file);
  expect(await restoreHold()).toMatchObject({ comparison: 'compared', carried: [], changes: [] });
});
