import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { evaluateRun, readReport, sum, summary } from './results.mjs';

const folder = mkdtempSync(path.join(tmpdir(), 'deck-results-'));
afterAll(() => rmSync(folder, { recursive: true }));

const good = { file: 'a.test.ts', seconds: 2, passed: 3, failed: 0, skipped: 1, failures: [] };
const bad = { file: 'b.test.ts', seconds: 1, passed: 2, failed: 1, skipped: 0, failures: ['it\nbroke'] };

test('a report truncated in mid-line still yields the results of the earlier files', () => {
  const file = path.join(folder, 'report.jsonl');
  writeFileSync(file, `${JSON.stringify(good)}\n${JSON.stringify(bad).slice(0, 40)}`);
  expect(readReport(file)).toEqual([good]);
  expect(readReport(path.join(folder, 'none.jsonl'))).toEqual([]);
});

test('a late unhandled error fails a file that had passed', () => {
  const file = path.join(folder, 'twice.jsonl');
  const late = { ...bad, file: good.file, seconds: 0, passed: 0 };
  writeFileSync(file, [good, late].map((line) => `${JSON.stringify(line)}\n`).join(''));
  expect(readReport(file)).toMatchObject([{ passed: 3, failed: 1, failures: ['it\nbroke'] }]);
});

test('passed files are counted, and failed or unfinished files are listed as doubtful', () => {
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

test('a non-zero exit counts as a failure even if no test failed', () => {
  expect(evaluateRun([good.file], [good], 'exit 1').counts.failed).toBe(1);
  expect(evaluateRun([], [], 'exit 1').counts.failed).toBe(1);
  expect(evaluateRun([], [], undefined).counts.failed).toBe(0);
});

test('the summary line mentions skipped tests only if there are any', () => {
  expect(summary(sum([{ passed: 2 }, { passed: 1 }]))).toBe('3 passed, 0 failed');
  expect(summary({ passed: 3, failed: 1, skipped: 2 })).toBe('3 passed, 1 failed, 2 skipped');
});
