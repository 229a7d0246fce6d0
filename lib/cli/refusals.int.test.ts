// @needs hosts=0
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { backup } from './backup';
import { runClient } from './client/main';
import { help } from './help/main';
import * as prompt from './hidden-prompt';
import { newPassword } from './new-password';
import { restore } from './restore';

const locale = 'en';

withDatabase({ sqliteOnly: true });
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});

function withDamagedDatabase(): string {
  const data = dirForTest('deck-data-');
  writeFileSync(`${data}/deck.db`, 'not a database');
  return data;
}

describe('deck backup', () => {
  let work: string;
  beforeEach(async () => {
    const cluster = { name: 'demo', spec: {}, createdBy: 'anna' };
    await db().cluster.deleteMany();
    await db().cluster.create({ data: cluster });
    work = dirForTest('deck-backup-');
    vi.spyOn(process, 'cwd').mockReturnValue(work);
    // The command changes this variable.
    vi.stubEnv('DECK_DATA', process.env.DECK_DATA);
  });

  test.each([
    ['a cluster’s name', 'demo', () => process.env.DECK_DATA, /backups create demo\n.*is a cluster/],
    ['a name without a database', 'demo', () => work, /backups create demo\n.*no Deck database/],
    ['a damaged database', 'deck.zip', withDamagedDatabase, /No backup was written/],
  ])('writes nothing for %s', async (_, argument, data, cause) => {
    await expect(backup({ argument, flags: { data: data(), 'no-packages': true }, locale })).rejects.toThrow(
      cause,
    );
    expect(readdirSync(work)).toEqual([]);
  });
});

test('deck restore keeps an existing database without --force', async () => {
  // A real lock would last until the process exits.
  vi.stubGlobal('deckLock', {});
  const data = withDamagedDatabase();
  const argument = `${dirForTest('deck-backup-')}/deck.zip`;
  writeFileSync(argument, '');
  expect(await outcome(restore({ argument, flags: { data }, locale }))).toBe('DECK-RESTORE-EXISTS');
  expect(readFileSync(`${data}/deck.db`, 'utf8')).toBe('not a database');
});

test.each([
  ['plum-Harbour-71-kite', 'plum-Harbour-71-kite', 'done'],
  ['plum-Harbour-71-kite', 'plum-Harbour-17-kite', 'PASSWORD-MISMATCH'],
  ['pH7-k', 'pH7-k', 'PASSWORD-LENGTH'],
  ['aaaaaaaaaaaaaaaa', 'aaaaaaaaaaaaaaaa', 'PASSWORD-GUESSABLE'],
])('a new password typed as %s and %s ends with %s', async (first, second, expected) => {
  vi.spyOn(process, 'stdin', 'get').mockReturnValue({ isTTY: true } as never);
  vi.spyOn(prompt, 'askHidden').mockResolvedValue([first, second]);
  expect(await outcome(newPassword(locale))).toBe(expected);
});

test('help for an unknown command is a usage error', async () => {
  await expect(help({ argument: 'dance', args: ['dance'], flags: {}, locale })).rejects.toThrow(
    'unknown command',
  );
});

test('a local command is not run as a client of the API', async () => {
  vi.stubEnv('DECK_URL', '');
  await expect(runClient(['schema'], {}, locale)).rejects.toThrow('schema is not a client command');
});
