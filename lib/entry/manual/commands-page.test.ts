import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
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
