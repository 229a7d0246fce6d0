import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { compactChunks } from './compact-server.mjs';

const SHARED =
  '1, 2, (function describeCluster(__turbopack_context__) { return __turbopack_context__ + "集群"; })';
const OTHER = 'module.exports = () => "runtime";';

test('chunks export the same modules, and each module is stored once', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'chunks-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(`${folder}/a.js`, `module.exports=[${SHARED},\n3, (() => /端口/.source),\n];`);
  writeFileSync(`${folder}/b.js`, `module.exports=[${SHARED},\n];`);
  writeFileSync(`${folder}/runtime.js`, OTHER);
  await compactChunks(folder);
  await compactChunks(folder);
  const load = (name) => createRequire(`${folder}/`)(name).map((each) => each.call?.(null, 'A') ?? each);
  expect(load('./a.js')).toEqual([1, 2, 'A集群', 3, '端口']);
  expect(load('./b.js')).toEqual([1, 2, 'A集群']);
  const texts = readdirSync(folder).map((name) => readFileSync(`${folder}/${name}`, 'utf8'));
  expect(texts.filter((text) => text.includes('describeCluster'))).toEqual([
    expect.stringMatching(/^[ -~\n]+$/),
  ]);
  expect(texts).toContain(OTHER);
});

test('the name of an external package stays in one piece, so that a release can replace it', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'chunks-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const name = '"@libsql/client-6da938047d5fc1cd/sqlite3"';
  writeFileSync(`${folder}/a.js`, `module.exports=[1, ((load) => {${`load(${name});`.repeat(50)}}),\n];`);
  await compactChunks(folder);
  expect(readFileSync(`${folder}/a.js`, 'utf8').split(name)).toHaveLength(51);
});

test('strict modules stay strict, and a chunk of an unknown form fails the build', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'chunks-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const isStrict = '(function () { return this === undefined; })';
  writeFileSync(`${folder}/a.js`, `(()=>{"use strict";module.exports=[1,${isStrict}];})()`);
  writeFileSync(
    `${folder}/b.js`,
    `module.exports=[(()=>{"use strict";return[1,${isStrict}]})(),2,${isStrict}];`,
  );
  await compactChunks(folder);
  const load = (name) => createRequire(`${folder}/`)(name).map((each) => each.call?.(undefined) ?? each);
  expect(load('./a.js')).toEqual([1, true]);
  expect(load('./b.js')).toEqual([1, true, 2, false]);
  writeFileSync(`${folder}/c.js`, 'exports.modules = [];');
  await expect(compactChunks(folder)).rejects.toThrow('unknown form');
});
