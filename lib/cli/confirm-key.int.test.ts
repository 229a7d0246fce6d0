// @needs hosts=0
import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { unpackRelease } from '@/e2e/compatibility/fixtures';
import { builtCommand } from '@/lib/testing/built-command';
import { dirForFile } from '@/lib/testing/temp-dir';
import { keyIn } from './key-copy';

const main = await builtCommand();
const work = dirForFile('deck-key-');

function deck(line: string) {
  const { status, stdout, stderr } = spawnSync('sh', ['-c', `"$0" "$1" ${line}`, process.execPath, main], {
    cwd: work,
    encoding: 'utf8',
    env: { PATH: process.env.PATH, HOME: work, NODE_ENV: 'production' },
  });
  return `${status} ${stdout}${stderr}`;
}

test('without the console, the key is saved, left out of a backup and given to a restore', () => {
  unpackRelease('0582a1a', `${work}/data`);
  const [, id] = /Save the new key, (\w+): .*confirm-key/.exec(deck('rotate-key --data data')) ?? [];
  copyFileSync(`${work}/data/key`, `${work}/copy`);
  expect(deck('confirm-key --data data < data/key')).toMatch(/^2 .*own key file/);
  expect(deck('confirm-key --data data < copy')).toMatch(
    new RegExp(`^0 Your copy of key ${id} is correct.*before-rotate-key.*still contains a key`, 's'),
  );
  expect(deck('backup b.zip --data data')).toMatch(/^0 .*does not include the key/s);
  expect(deck('restore b.zip --data new')).toMatch(new RegExp(`^1 .*key ${id}.*--key-file`));
  expect(deck('restore b.zip --data new --key-file copy')).toMatch(/^0 Restored/);
  expect(readFileSync(`${work}/new/key`)).toEqual(readFileSync(`${work}/copy`));
}, 120_000);

test('a file that holds no key is rejected', async () => {
  writeFileSync(`${work}/notes`, 'not a key');
  await expect(keyIn(`${work}/notes`)).rejects.toThrow('is not a key of Deck');
});
