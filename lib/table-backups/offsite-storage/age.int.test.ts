// @needs hosts=0 age
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { localHost } from '@/lib/testing/local-host';
import { dirForFile } from '@/lib/testing/temp-dir';
import { newAgeKey, parseAgeKey } from './age-key';
import { EncryptedStore } from './encrypted-store';
import { HostStore } from './host-store';
import { readWhole, writeWhole } from './store';

const dir = dirForFile('deck-age-');
const open = (key: string) =>
  new EncryptedStore(
    new HostStore(localHost(), dir, new AbortController().signal),
    parseAgeKey(key) as Uint8Array,
  );
const age = (args: string[], input?: Buffer) => execFileSync('age', ['-i', `${dir}/key`, ...args], { input });

test.each([0, 1, 65_535, 65_536, 65_537, 131_072, 200_000])(
  'age and Deck read each other’s files of %i bytes',
  async (bytes) => {
    const key = bytes % 2 ? newAgeKey() : execFileSync('age-keygen', { encoding: 'utf8', stdio: 'pipe' });
    const store = open(key);
    const data = randomBytes(bytes);
    writeFileSync(`${dir}/key`, key);
    await writeWhole(store, 'a/file', data);
    expect(sha256(age(['-d', `${dir}/a/file.age`]))).toBe(sha256(data));
    writeFileSync(`${dir}/a/file.age`, age(['-e'], data));
    expect([...(await store.list('a'))]).toEqual([['a/file', bytes]]);
    expect(sha256(await readWhole(store, 'a/file', bytes))).toBe(sha256(data));
  },
);

test('a change to any part of a file, a cut or another key makes it unreadable', async () => {
  const store = open(newAgeKey());
  const file = await writeWhole(store, 'b/file', randomBytes(70_000));
  const stored = readFileSync(`${dir}/b/file.age`);
  expect(await open(newAgeKey()).findDamaged([file])).toEqual([file]);
  const flipped = [0, 40, 90, 140, 170, 200, 69_000, stored.length - 1].map((at) =>
    stored.map((byte, index) => (index === at ? byte ^ 1 : byte)),
  );
  for (const changed of [...flipped, stored.subarray(0, -1), stored]) {
    writeFileSync(`${dir}/b/file.age`, changed);
    expect(await store.findDamaged([file])).toEqual(changed === stored ? [] : [file]);
  }
});

test('a mistyped or incomplete key is rejected', () => {
  const key = newAgeKey();
  const mistyped = `${key.slice(0, 30)}${key[30] === 'Q' ? 'P' : 'Q'}${key.slice(31)}`;
  expect([mistyped, key.slice(0, -1), `${key}Q`, ''].filter(parseAgeKey)).toEqual([]);
});
