import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { missingPaths, namedPaths } from './doc-paths.mjs';

const names = (text: string) => namedPaths('docs/page.md', text).map(({ name }) => name);

test('finds links and inline code that starts with a repository folder', () => {
  expect(names('see [it](../README.md#use), `lib/protocols/ssh/pool.ts` and `e2e/sandbox`')).toEqual([
    '../README.md#use',
    'lib/protocols/ssh/pool.ts',
    'e2e/sandbox',
  ]);
});

test('ignores URLs, commands, placeholders and other text', () => {
  expect(
    names('[a](https://example.com/x) [b](#top) `npm run lib/x` `/opt/lib/x` `lib/<name>.ts` `library/x`'),
  ).toEqual([]);
});

test('reports only the paths that do not exist', () => {
  const file = path.join(mkdtempSync(path.join(tmpdir(), 'deck-doc-')), 'page.md');
  writeFileSync(
    file,
    '`lib/identity/auth/scope.ts` `lib/identity/auth/scope.ts:3` `lib/**/*.ts` `lib/gone.ts` [x](gone.md) [y](page.md#there)',
  );
  expect(missingPaths([file])).toEqual([
    `${file}: gone.md does not exist`,
    `${file}: lib/gone.ts does not exist`,
  ]);
  rmSync(path.dirname(file), { recursive: true });
});
