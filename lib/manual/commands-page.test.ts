import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { operations } from '@/lib/registry/kinds';
import { commandsPage } from '@/lib/testing/manual/commands-page';

test.each([
  ['docs/reference/commands.md', 'en'],
  ['docs/zh/reference/commands.md', 'zh'],
] as const)('%s matches the code', (file, locale) => {
  const page = commandsPage(locale);
  if (process.env.UPDATE_TABLES) writeFileSync(file, page);
  const advice = `${file} is stale. Run "npm run tables". Edit its prose in lib/testing/manual`;
  expect(readFileSync(file, 'utf8'), advice).toBe(page);
});

// The `deck` command would start slowly if it loaded the operations, so it reads this copy of their help.
test('the command line has the help that the operations declare', () => {
  const file = 'lib/cli/help/operations.generated.json';
  const lines = Object.entries(operations).map(
    ([name, { help, example }]) =>
      `  "${name}": ${JSON.stringify({ summary: help.summary.en, notes: help.notes, example })}`,
  );
  const json = `{\n${lines.join(',\n')}\n}\n`;
  if (process.env.UPDATE_TABLES) writeFileSync(file, json);
  expect(readFileSync(file, 'utf8'), `${file} is stale. Run "npm run tables"`).toBe(json);
});
