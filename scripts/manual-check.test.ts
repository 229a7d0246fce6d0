import { expect, test } from 'vitest';
import { anchorFaults, citationFaults, languageFaults } from './manual-check.mjs';

const whole = [
  'README.md',
  'README.zh.md',
  'docs/README.md',
  'docs/zh/README.md',
  'docs/a.md',
  'docs/zh/a.md',
];
const check = (find, texts) => find(Object.keys(texts), (file) => texts[file]);

test('a manual page must exist in both languages and be listed in pages.json', () => {
  expect(languageFaults([...whole, 'docs/dev/b.md'], ['a'])).toEqual([]);
  expect(languageFaults(whole.slice(0, -1), ['a'])).toEqual(['docs/zh/a.md is missing']);
  expect(languageFaults(whole, [])).toEqual(['docs/a.md is not listed in lib/manual/pages.json']);
});

test('a link to a missing heading is reported', () => {
  const texts = {
    'docs/a.md': '# If it fails\n[1](#if-it-fails) [2](b.md#回退) [3](b.md#gone)',
    'docs/b.md': '## 回退',
  };
  expect(check(anchorFaults, texts)).toEqual(['docs/a.md: b.md#gone leads to no heading']);
});

test('a comment may cite only repository files and public URLs', () => {
  const source = "// docs/a.md, a.md, https://example.org/x.md\nconst name = 'text.md'; /* notes.md 3.5 */";
  expect(
    check(citationFaults, { 'docs/a.md': '', 'lib/x.ts': source, 'x.sh': 'true # ../far/away.md' }),
  ).toEqual([
    'lib/x.ts: a comment cites notes.md, which is not in the repository',
    'x.sh: a comment cites ../far/away.md, which is not in the repository',
  ]);
});
