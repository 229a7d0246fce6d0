import { chmodSync, mkdirSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { localContext } from '@/lib/testing/local-host';
import { dirForFile } from '@/lib/testing/temp-dir';
import { writeFiles } from './config-files';
import { fileOf, pathsOf } from './paths';

const dir = dirForFile('config-files-');
mkdirSync(pathsOf({ dir }).config, { recursive: true });
const path = fileOf({ dir }, 'cluster.cfg');

async function modeAfter(content: string, isNew?: boolean): Promise<number> {
  await writeFiles(localContext(), { dir, isNew, files: [{ name: 'cluster.cfg', content }] });
  return statSync(path).mode & 0o777;
}

test('only its owner can read a new installation’s file that holds a secret', async () => {
  expect(await modeAfter('workerNum=4\n', true)).toBe(0o644);
  expect(await modeAfter('s3SecretAccessKey=abc\n', true)).toBe(0o600);
});

test('a later change keeps the permissions that the administrator chose', async () => {
  await modeAfter('workerNum=4\n', true);
  chmodSync(path, 0o640);
  expect(await modeAfter('workerNum=8\n')).toBe(0o640);
});
