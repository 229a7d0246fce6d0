import { expect, test } from 'vitest';
import { longFiles } from './file-length.mjs';

test('reports source and test files over 300 lines, but exempts e2e tests', () => {
  const lines: Record<string, number> = {
    'lib/short.ts': 300,
    'lib/long.ts': 301,
    'lib/long.test.ts': 301,
    'e2e/long.ts': 301,
  };
  const read = (file: string) => 'line\n'.repeat(lines[file] ?? 0);
  expect(longFiles(Object.keys(lines), read)).toEqual([
    'lib/long.ts has 301 lines, more than 300',
    'lib/long.test.ts has 301 lines, more than 300',
  ]);
});
