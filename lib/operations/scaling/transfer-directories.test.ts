import { execFile } from 'node:child_process';
import { mkdir, readdir, rename, symlink, writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { HostContext } from '@/lib/runs/action';
import { dirForTest } from '@/lib/testing/temp-dir';
import { enter, handedOf, leave, observeDirectory, settled } from './transfer-directories';

const run = promisify(execFile);
const conn = {
  exec: async (command: string) => ({ stdout: (await run('sh', ['-c', command])).stdout }),
} as unknown as HostConnection;
const ctx = { conn, step: {} } as HostContext;

/** A node's home with a subdirectory that may be on a separate disk. */
async function home() {
  const path = dirForTest('deck-hand-over-');
  await mkdir(`${path}/storage/lost+found`, { recursive: true });
  for (const file of ['jobs', 'storage/chunk', 'storage/.hidden']) await writeFile(`${path}/${file}`, file);
  return path;
}
const namesIn = async (path: string) => (await readdir(path)).sort();

test('a directory is moved aside and back by renaming, without overwriting an older copy', async () => {
  const above = await home();
  const path = `${above}/storage`;
  const [handed] = handedOf({ paths: [path] });
  if (!handed) throw new Error('nothing is handed over');
  await mkdir(`${path}.deck-moved`);
  await leave(ctx, handed, 'moved');
  expect(await observeDirectory(ctx, handed)).toMatchObject({ here: false, moved: true });
  expect(await namesIn(above)).toEqual(['jobs', 'storage.deck-moved', 'storage.deck-moved.2']);
  await enter(ctx, handed, 'moved');
  expect(await namesIn(path)).toEqual(['.hidden', 'chunk', 'lost+found']);
});

test('a mount point stays in place and only its contents move, even after an interrupted move', async () => {
  const path = await home();
  const handed = handedOf({ paths: [path, `${path}/storage`], mounts: [`${path}/storage`] });
  for (const each of handed) await leave(ctx, each, 'moved');
  expect(await namesIn(path)).toEqual(['.deck-moved', 'storage']);
  expect(await namesIn(`${path}/storage`)).toEqual(['.deck-moved', 'lost+found']);
  expect(await namesIn(`${path}/.deck-moved`)).toEqual(['jobs']);

  const [, disk] = handed;
  if (!disk) throw new Error('the mount point does not change hands by itself');
  await rename(`${path}/storage/.deck-moved`, `${path}/storage/.deck-in`);
  await rename(`${path}/storage/.deck-in/chunk`, `${path}/storage/chunk`);
  expect(await observeDirectory(ctx, disk)).toMatchObject({ unsettled: true });
  expect(await settled(ctx, disk)).toEqual({ here: true, half: false, moved: false, unsettled: false });
  expect(await namesIn(`${path}/storage`)).toEqual(['.hidden', 'chunk', 'lost+found']);
});

test('a directory that cannot be inspected does not pass for a missing one', async () => {
  const path = `${await home()}/loop`;
  await symlink(path, path);
  await expect(observeDirectory(ctx, { path, byContent: false, except: [] })).rejects.toThrow(
    'symbolic links',
  );
});
