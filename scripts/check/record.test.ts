import { chmodSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { codeDigest, PassRecord, recordFile } from './record.mjs';
import { notRun } from './results.mjs';

let dir = '';
let code = '';
const open = () => new PassRecord(`${dir}/passes.json`, () => code);
const [a, b] = ['a', 'b'].map((file) => ({ file, setup: {} }));
const ran = (each, counts = {}) => ({ test: each, passed: 1, failed: 0, skipped: 0, ...counts });
const stored = (each) => [open().lastPass(each), open().passedOnThisCode(each)];

beforeEach(() => {
  dir = mkdtempSync(`${tmpdir()}/deck-record-`);
  code = 'first';
  vi.useFakeTimers({ now: 1000 });
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(dir, { recursive: true });
});

test('a pass keeps its time on other code, but counts for a resume only on its own', () => {
  open().note([ran(a)]);
  expect([stored(a), stored(b)]).toEqual([
    [1000, true],
    [0, false],
  ]);
  code = 'second';
  expect(stored(a)).toEqual([1000, false]);
});

test('a repeat on another database and one case of a suite do not stand for the file', () => {
  open().note([ran({ ...a, setup: { variant: 'postgresql' } }), ran({ ...a, setup: { title: 'one' } })]);
  expect(stored(a)).toEqual([0, false]);
});

test('a failure removes a pass, and an interruption neither adds nor removes one', () => {
  open().note([ran(a)]);
  open().note([a, b].map((each) => notRun(each, 'skipped', 'Interrupted.')));
  expect([stored(a), stored(b)]).toEqual([
    [1000, true],
    [0, false],
  ]);
  open().note([ran(a, { failed: 1 })]);
  expect(stored(a)).toEqual([0, false]);
});

test('a resume repeats a file that skipped all its cases, and a core file that skipped one', () => {
  open().note([
    ran(a, { passed: 0, skipped: 1 }),
    ran({ ...b, core: true, setup: { hosts: 1 } }, { skipped: 1 }),
  ]);
  expect([stored(a), stored(b)]).toEqual([
    [1000, false],
    [1000, false],
  ]);
});

test('after an edit during the check, its passes count for neither version', () => {
  const record = open();
  code = 'edited';
  record.note([ran(a)]);
  expect(stored(a)).toEqual([1000, false]);
  code = 'first';
  record.note([ran(b)]);
  expect([stored(a), stored(b)]).toEqual([
    [1000, false],
    [1000, false],
  ]);
});

test('two checks at once keep each other’s passes', () => {
  const one = open();
  const other = open();
  one.note([ran(a)]);
  other.note([ran(b)]);
  expect([a, b].map(open().passedOnThisCode)).toEqual([true, true]);
});

test.each([
  '',
  '{"a":{"at":1,"co',
  '\0\0',
  'null',
  '7',
  '"a"',
  '[null]',
  '{"a":null}',
  '{"a":{"at":"1"}}',
  '{"a":{"at":9e15}}',
])('the record %j counts as empty, and is replaced', (text) => {
  writeFileSync(`${dir}/passes.json`, text);
  expect(stored(a)).toEqual([0, false]);
  open().note([ran(a)]);
  expect(stored(a)).toEqual([1000, true]);
});

test('a record that cannot be written is reported without failing the check', () => {
  mkdirSync(`${dir}/passes.json`);
  expect(open().note([ran(a)])).toContain(`not stored in ${dir}/passes.json`);
});

test('the record is in the user’s cache, never under a path relative to the clone', () => {
  vi.stubEnv('XDG_CACHE_HOME', dir);
  expect(recordFile()).toBe(`${dir}/dolphindb-deck/test-passes.json`);
  vi.stubEnv('XDG_CACHE_HOME', 'cache');
  expect(recordFile()).toBe(`${homedir()}/.cache/dolphindb-deck/test-passes.json`);
});

test('the code differs after a change of content, mode, name or test settings', () => {
  let file = `${dir}/one`;
  const digests = [
    () => writeFileSync(file, '1'),
    () => writeFileSync(file, '2'),
    () => chmodSync(file, 0o755),
    () => {
      renameSync(file, `${dir}/two`);
      file = `${dir}/two`;
    },
    () => vi.stubEnv('DECK_TEST_DATABASE', 'another'),
  ].map((change) => {
    change();
    return codeDigest([file]);
  });
  expect(new Set(digests).size).toBe(5);
  writeFileSync(file, '2');
  expect(codeDigest([file])).toBe(digests.at(-1));
});
