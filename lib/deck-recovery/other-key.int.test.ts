// @needs hosts=0
import { readdirSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { LeaseStore } from '@/lib/platform/db/postgresql/lease-store';
import { markOf, readKey } from '@/lib/platform/secrets/key-file';
import { keyFile } from '@/lib/platform/secrets/seal';
import { outcome } from '@/lib/testing/outcome';
import { withRestorableDeck } from '@/lib/testing/restorable-deck';
import { dirForTest } from '@/lib/testing/temp-dir';
import { writeBackup } from '@/server/database/backup.mjs';
import { restoreBackup } from './restore/restore-backup';
import { becomeActive } from './standby/election';
import { showNotice } from './standby/notice';

const { deck } = withRestorableDeck();
afterEach(() => {
  showNotice(undefined);
  vi.restoreAllMocks();
});

test.each([
  [true, 'done'],
  [false, 'SECRET-KEY-OTHER'],
])('a restore into an empty directory needs the key in the backup: %s', async (key, code) => {
  const file = `${deck.work}/backup.zip`;
  await writeBackup(deck.data, file, { key });
  const into = dirForTest('deck-new-');
  expect(await outcome(restoreBackup(file, into, { root: '.' }))).toBe(code);
  expect(readdirSync(into).includes('deck.db')).toBe(key);
});

test.each([
  ['the database’s key asks', () => readKey(keyFile()), 'LEASE-ASKED'],
  ['another key does not ask', () => Buffer.alloc(32), 'SECRET-KEY-OTHER'],
])('a standby with %s for the lease', async (_, key, code) => {
  vi.spyOn(LeaseStore.prototype, 'read').mockResolvedValue({ keyMark: markOf(key()), isHeld: false });
  vi.spyOn(LeaseStore.prototype, 'acquire').mockRejectedValue(
    new AppError('LEASE-ASKED', { en: '', zh: '' }),
  );
  expect(await outcome(becomeActive())).toBe(code);
});
