import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { evaluateRun, readReport, sum, summary } from './results.mjs';

const folder = mkdtempSync(path.join(tmpdir(), 'deck-results-'));
afterAll(() => rmSync(folder, { recursive: true }));

const good = { file: 'a.test.ts', seconds: 2, passed: 3, failed: 0, skipped: 1, failures: [] };
const bad = { file: 'b.test.ts', seconds: 1, passed: 2, failed: 1, skipped: 0, failures: ['it\nbroke'] };

test('a report that was cut off in the middle of a line tells of every file before', () => {
  const file = path.join(folder, 'report.jsonl');
  writeFileSync(file, `${JSON.stringify(good)}\n${JSON.stringify(bad).slice(0, 40)}`);
  expect(readReport(file)).toEqual([good]);
  expect(readReport(path.join(folder, 'none.jsonl'))).toEqual([]);
});

test('an error that nobody waited for makes a file fail that had passed', () => {
  const file = path.join(folder, 'twice.jsonl');
  const late = { ...bad, file: good.file, seconds: 0, passed: 0 };
  writeFileSync(file, [good, late].map((line) => `${JSON.stringify(line)}\n`).join(''));
  expect(readReport(file)).toMatchObject([{ passed: 3, failed: 1, failures: ['it\nbroke'] }]);
});

test('what passed counts; a file that failed and one that was not run to its end are doubtful', () => {
  const { counts, doubtful } = evaluateRun(
    [good.file, bad.file, 'c.test.ts'],
    [good, bad],
    'ended by SIGKILL',
  );
  expect(counts).toEqual({ passed: 3, failed: 0, skipped: 1 });
  expect(doubtful).toMatchObject([
    { file: bad.file, failure: 'it\nbroke', passed: 2, failed: 1 },
    { file: 'c.test.ts', failure: 'not run to its end: ended by SIGKILL', failed: 1 },
  ]);
});

test('a part that does not end with 0 counts a failure though no test has failed', () => {
  expect(evaluateRun([good.file], [good], 'exit 1').counts.failed).toBe(1);
  expect(evaluateRun([], [], 'exit 1').counts.failed).toBe(1);
  expect(evaluateRun([], [], undefined).counts.failed).toBe(0);
});

test('the last line names what was skipped only when something was', () => {
  expect(summary(sum([{ passed: 2 }, { passed: 1 }]))).toBe('3 passed, 0 failed');
  expect(summary({ passed: 3, failed: 1, skipped: 2 })).toBe('3 passed, 1 failed, 2 skipped');
});
