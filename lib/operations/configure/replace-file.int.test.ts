// @needs hosts=0
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as texts from '@/lib/cluster/revisions/known-texts';
import { sha256 } from '@/lib/core/hashes/sha256';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { replying } from '@/lib/testing/stubs';
import { dirForTest } from '@/lib/testing/temp-dir';
import { replaceFile } from './replace-file';

test.each([
  ['is as reviewed', 'workerNum=4\n', 'done', 'workerNum=8\n'],
  ['was edited after the review', 'workerNum=6\n', 'CONFIG-CHANGED', 'workerNum=6\n'],
])('replacing a file that %s', async (_, now, code, after) => {
  replying(texts, 'whoWrote');
  const path = `${dirForTest('deck-replace-')}/cluster.cfg`;
  writeFileSync(path, now);
  const change = { key: 'cluster.cfg', text: 'workerNum=8\n', baseHash: sha256('workerNum=4\n') };
  const args = { clusterId: 'c1', path, backup: '1', ...change };
  expect(await outcome(replaceFile.apply(localContext(), args))).toBe(code);
  expect(readFileSync(path, 'utf8')).toBe(after);
});
