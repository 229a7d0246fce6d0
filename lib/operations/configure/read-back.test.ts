import { readFileSync, writeFileSync } from 'node:fs';
import iconv from 'iconv-lite';
import { afterEach, expect, test, vi } from 'vitest';
import { writeConfigText } from '@/lib/cluster/installations/config-text';
import * as leader from '@/lib/cluster/installations/sessions/controllers';
import { sha256 } from '@/lib/core/hashes/sha256';
import { atOnce } from '@/lib/testing/at-once';
import { outcome } from '@/lib/testing/outcome';
import { ledArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import * as documents from './group-documents';
import { readBack } from './read-back';
import { verifyBase } from './verify-base';

afterEach(() => void vi.restoreAllMocks());

const base = 'workerNum=4\n';
const text = 'workerNum=6\n';

function argsWith(inFile: string | undefined) {
  const path = `${dirForTest('deck-config-')}/agent.cfg`;
  if (inFile) writeFileSync(path, inFile);
  const file = { key: 'agent.cfg:a1', hostId: 'h1', host: 'h1', path };
  return { ...ledArgs(), group: [], files: [{ ...file, baseHash: sha256(base), textHash: sha256(text) }] };
}

test.each([
  ['both have the change', 'done', text, text],
  ['the file is as before', 'CONFIG-READ-BACK', base, text],
  ['the Raft group is as before', 'CONFIG-READ-BACK', text, base],
  ['the file is gone', 'CONFIG-NO-FILE', undefined, text],
])('if %s, reading back ends with %s', async (_, code, inFile, inGroup) => {
  const site = { alias: 'c1', host: 'h1', port: 1 };
  vi.spyOn(leader, 'onLeaderInRun').mockImplementation((_ctx, _id, _all, work) => work({}, site));
  vi.spyOn(leader, 'askControllers').mockResolvedValue({ controllers: [] });
  vi.spyOn(documents, 'loadText').mockResolvedValue(inGroup);
  const args = { ...argsWith(inFile), group: [{ key: 'cluster.cfg', base, text }] };
  expect(await outcome(readBack.apply(atOnce(), args))).toBe(code);
});

test('a file that has gone since the review stops the change before its first write', async () => {
  expect(await outcome(verifyBase.apply(atOnce(), argsWith(undefined)))).toBe('CONFIG-NO-FILE');
});

test('a UTF-16 file is written as UTF-8, and is left alone if it has no byte order mark', async () => {
  const path = `${dirForTest('deck-config-')}/agent.cfg`;
  const comment = '# 数据节点\n';
  const unmarked = iconv.encode(comment + base, 'utf-16le');
  writeFileSync(path, unmarked);
  expect(await outcome(writeConfigText(atOnce(), path, comment + text))).toBe('FILE-ENCODING');
  expect(readFileSync(path)).toEqual(unmarked);
  writeFileSync(path, iconv.encode(comment + base, 'utf-16le', { addBOM: true }));
  await writeConfigText(atOnce(), path, comment + text);
  expect(readFileSync(path, 'utf8')).toBe(comment + text);
});

test('a GBK file is not replaced by one that would read back as UTF-8', async () => {
  const path = `${dirForTest('deck-config-')}/agent.cfg`;
  const comment = '# 数据节点的配置文件，请勿手动修改\n';
  const before = iconv.encode(comment + base, 'gb18030');
  writeFileSync(path, before);
  // In GBK, the bytes of 一 are also a Cyrillic letter in UTF-8.
  expect(await outcome(writeConfigText(atOnce(), path, 'volumes=/一\n'))).toBe('CONFIG-ENCODING');
  expect(readFileSync(path)).toEqual(before);
  expect(await outcome(writeConfigText(atOnce(), path, `${comment}volumes=/一\n`))).toBe('done');
});
