import { execFileSync } from 'node:child_process';
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { afresh, askingOnce } from '@/lib/core/async/answers';
import { REAL_PATH } from '@/lib/core/commands/directories';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { localHost } from '@/lib/testing/local-host';
import { dirForTest } from '@/lib/testing/temp-dir';
import { realPaths } from './list-links';
import { measureParts } from './measure';

const NAMES = ['one', 'two', 'dead'];

/** A host with a file of one block in each directory. A command that names `dead` waits for `dead` first. */
function scene(dead: () => Promise<unknown> = async () => {}) {
  const root = realpathSync(dirForTest('deck-parts-'));
  for (const name of NAMES) {
    mkdirSync(`${root}/${name}`);
    writeFileSync(`${root}/${name}/file`, 'x');
  }
  const host = localHost();
  const asked: string[] = [];
  const exec: HostConnection['exec'] = async (command, options) => {
    asked.push(NAMES.filter((name) => command.includes(`${root}/${name}`)).join(' '));
    if (command.includes(`${root}/dead`)) await dead();
    return host.exec(command, options);
  };
  const sizes = async (names: string[], asker = 'ddb'): Promise<number[]> => {
    const parts = names.map((name) => ({ path: `${root}/${name}` }));
    return (await measureParts({ conn: { ...host, exec, asker } }, parts)).map(({ bytes }) => bytes);
  };
  return { root, asked, sizes };
}

test('a review reads each directory once for each user, also for checks that ask at the same time', async () => {
  const { asked, sizes } = scene();
  await askingOnce(async () => {
    const found = await Promise.all([sizes(['one', 'one']), sizes(['two', 'one'])]);
    expect(found.flat()).toEqual([4096, 4096, 4096, 4096]);
    await sizes(['one', 'two']);
    await sizes(['one', 'two'], 'other');
  });
  expect(asked).toEqual(['one', 'two', 'one two']);
});

test('a second look, the next review and a step see a change', async () => {
  const { root, sizes } = scene();
  await askingOnce(async () => {
    await sizes(['one']);
    writeFileSync(`${root}/one/more`, 'x');
    expect([await sizes(['one']), await afresh(() => sizes(['one']))]).toEqual([[4096], [8192]]);
  });
  expect([await askingOnce(() => sizes(['one'])), await sizes(['one'])]).toEqual([[8192], [8192]]);
});

test('a hung path fails only the check that needs it', async () => {
  let timeOut = (): void => {};
  const hang = new Promise((_, reject) => {
    timeOut = () => reject(new Error('timed out'));
  });
  const { asked, sizes } = scene(() => hang);
  await askingOnce(async () => {
    const hung = sizes(['one', 'two', 'dead']);
    expect(await sizes(['one'])).toEqual([4096]);
    timeOut();
    await expect(hung).rejects.toThrow('timed out');
    expect(await sizes(['one', 'two'])).toEqual([4096, 4096]);
  });
  expect(asked).toEqual(['one two dead', 'one', 'two']);
});

test('a directory inside another counts in both, and a missing one is empty', async () => {
  expect(await scene().sizes(['.', 'one', 'absent'])).toEqual([3 * 4096, 4096, 0]);
});

test('paths resolve as with readlink, whatever their names', async () => {
  const { root } = scene();
  symlinkSync('one', `${root}/it's *`);
  symlinkSync('a\nb', `${root}/broken`);
  const paths = ['broken', 'two/new', "it's */new", "it's */../two/", '/two'].map(
    (name) => `${root}/${name}`,
  );
  const expected = ['a\nb', 'two/new', 'one/new', 'two', 'two'].map((name) => `${root}/${name}`);
  expect(await realPaths({ conn: localHost() }, paths)).toEqual(expected);
  const command = `${REAL_PATH}\nfor p; do real "$p"; printf '%s|' "$r"; done`;
  expect(String(execFileSync('sh', ['-c', command, 'sh', ...paths, '/']))).toBe(`${expected.join('|')}|/|`);
});
