// @needs hosts=0
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { backupsWithKey } from '@/lib/platform/db/backup-zip';
import { refuseOtherKey } from '@/lib/platform/db/check-key';
import { db } from '@/lib/platform/db/client';
import { rotateKey } from '@/lib/platform/db/rotate-key';
import { newKeyText, parseKey } from '@/lib/platform/secrets/cipher';
import { keyFileOf } from '@/lib/platform/secrets/key-file';
import { confirmKey, keyState } from '@/lib/platform/settings/saved-key';
import { outcome } from '@/lib/testing/outcome';
import { openDeck, stopDeck } from '@/lib/testing/released-access';
import { admin, withRestorableDeck } from '@/lib/testing/restorable-deck';
import { dirForTest } from '@/lib/testing/temp-dir';
import { BACKUP_KINDS, writeAutomaticBackup, writeBackup } from '@/server/database/backup.mjs';
import { restoreBackup } from './restore/restore-backup';

const { deck, backUp, restore } = withRestorableDeck();
beforeEach(refuseOtherKey);
afterEach(() => void vi.stubEnv('DECK_KEY_FILE', ''));

const keyText = (dir = deck.data) => readFileSync(keyFileOf(dir), 'utf8');
const confirm = async (copy = keyText()) => confirmKey({ copy }, await admin());
const backupHasKey = async () => (await writeBackup(deck.data, `${deck.work}/probe.zip`)).includes('key');

async function rotate(): Promise<void> {
  await stopDeck();
  await rotateKey(deck.data);
  await openDeck(deck.data);
}

test('every kind of backup leaves the key out once it is saved, and earlier ones open as before', async () => {
  const earlier = await writeAutomaticBackup(deck.data, 'daily', new Date(0));
  await confirm(` ${keyText().trim()}\r\n`);
  for (const kind of BACKUP_KINDS) if (kind !== 'manual') await writeAutomaticBackup(deck.data, kind);
  expect(await backupHasKey()).toBe(false);
  expect(await backupsWithKey(deck.data)).toContain(earlier);
  expect((await backupsWithKey(deck.data)).filter((file) => !file.includes('migration'))).toEqual([earlier]);
  const into = dirForTest('deck-new-');
  await restoreBackup(earlier, into, { root: '.' });
  expect(keyText(into)).toBe(keyText());
});

test('only the whole current key confirms, and the audit log never holds it', async () => {
  for (const copy of ['', keyText().slice(4), newKeyText()])
    expect(await outcome(confirm(copy))).toBe('SECRET-KEY-COPY');
  expect(await backupHasKey()).toBe(true);
  await confirm();
  const entries = await db().auditEntry.findMany({ where: { action: 'deck.confirm-key' } });
  expect(entries.map((entry) => entry.outcome).sort()).toEqual(['ok', 'refused', 'refused', 'refused']);
  expect(JSON.stringify([entries, await db().setting.findMany()])).not.toContain(keyText().slice(4, 40));
  await db().setting.delete({ where: { key: 'key-mark' } });
  expect(await outcome(confirm())).toBe('SECRET-KEY-NONE');
});

test('every page asks from the second day on, and at once after a rotation', async () => {
  await db().setting.update({ where: { key: 'key-mark' }, data: { updatedAt: new Date() } });
  expect(await keyState()).toMatchObject({ isOverdue: false });
  expect(await keyState(Date.now() + 2 * 86_400_000)).toMatchObject({ isOverdue: true });
  const old = keyText();
  await confirm();
  expect(await keyState(Date.now() + 2 * 86_400_000)).toMatchObject({ isOverdue: false });
  await rotate();
  expect(await keyState()).toMatchObject({ isOverdue: true });
  expect(await outcome(confirm(old))).toBe('SECRET-KEY-COPY');
  expect(await backupHasKey()).toBe(true);
});

test.each(['the data directory', 'DECK_KEY_FILE'])(
  'with the key in %s, a restore finds each earlier key, and asks for it again',
  async (place) => {
    if (place === 'DECK_KEY_FILE') {
      mkdirSync(`${deck.work}/keys`);
      renameSync(`${deck.data}/key`, `${deck.work}/keys/deck`);
      vi.stubEnv('DECK_KEY_FILE', `${deck.work}/keys/deck`);
    }
    const taken: [string, string][] = [];
    for (const name of ['first', 'second', 'third']) {
      if (taken.length > 0) await rotate();
      await confirm();
      taken.push([await backUp(name), keyText()]);
    }
    for (const [file, key] of [...taken, ...taken.slice(-1)]) {
      await restore(file);
      expect(keyText()).toBe(key);
      await refuseOtherKey();
      expect((await keyState())?.savedAt).toBeUndefined();
    }
  },
);

test('a restore in place keeps a confirmation that was given after the backup', async () => {
  const file = await backUp();
  await confirm();
  await restore(file);
  expect(await backupHasKey()).toBe(false);
});

test('a new machine names the key that it needs, changes nothing, and takes the saved copy', async () => {
  const id = await confirm();
  const file = await backUp();
  const into = dirForTest('deck-new-');
  const attempt = (copy?: string) => restoreBackup(file, into, { root: '.', key: parseKey(copy ?? '') });
  await expect(attempt()).rejects.toThrow(new RegExp(`needs the encryption key ${id}.*--key-file`));
  await expect(attempt(newKeyText())).rejects.toThrow('--key-file holds key');
  expect(readdirSync(into)).toEqual([]);
  await attempt(keyText());
  expect(keyText(into)).toBe(keyText());
  expect(await writeBackup(into, `${deck.work}/new.zip`)).toEqual(['deck.db']);
});

test('a restore does not replace an unrelated key in DECK_KEY_FILE', async () => {
  const file = await backUp();
  const key = keyText();
  const other = newKeyText();
  const into = dirForTest('deck-new-');
  vi.stubEnv('DECK_KEY_FILE', `${deck.work}/other`);
  writeFileSync(`${deck.work}/other`, other);
  expect(await outcome(restoreBackup(file, into, { root: '.' }))).toBe('SECRET-KEY-OTHER');
  expect([keyText(), existsSync(`${into}/deck.db`)]).toEqual([other, false]);
  renameSync(`${deck.work}/other`, `${deck.work}/away`);
  await restoreBackup(file, into, { root: '.' });
  expect(keyText()).toBe(key);
});
