import { expect, test } from 'vitest';
import { codeSection, remedyFaults } from './code-reference.mjs';
import { codesIn } from './codes.mjs';
import { anchorFaults, citationFaults, languageFaults } from './manual-check.mjs';

const whole = [
  'README.md',
  'README.zh.md',
  'docs/README.md',
  'docs/README.zh.md',
  'docs/a.md',
  'docs/a.zh.md',
];
const check = (find, texts) => find(Object.keys(texts), (file) => texts[file]);

test('a page of the manual must exist in both languages and be served', () => {
  expect(languageFaults([...whole, 'docs/dev/b.md'], ['a'])).toEqual([]);
  expect(languageFaults(whole.slice(0, -1), ['a'])).toEqual(['docs/a.zh.md is missing']);
  expect(languageFaults(whole, [])).toEqual(['docs/a.md is not listed in lib/manual/pages.json']);
});

test('a link to a heading that does not exist is found', () => {
  const texts = {
    'docs/a.md': '# If it fails\n[1](#if-it-fails) [2](b.md#回退) [3](b.md#gone)',
    'docs/b.md': '## 回退',
  };
  expect(check(anchorFaults, texts)).toEqual(['docs/a.md: b.md#gone leads to no heading']);
});

test('a comment may cite the repository and public pages only', () => {
  const source = "// docs/a.md, a.md, https://example.org/x.md\nconst name = 'text.md'; /* notes.md 3.5 */";
  expect(
    check(citationFaults, { 'docs/a.md': '', 'lib/x.ts': source, 'x.sh': 'true # ../far/away.md' }),
  ).toEqual([
    'lib/x.ts: a comment cites notes.md, which is not in the repository',
    'x.sh: a comment cites ../far/away.md, which is not in the repository',
  ]);
});

test('a code is found with its message and remedy, also where these have names', () => {
  const source = `const fix = { en: 'Start it.', zh: '请启动。' };
    say.error('NODE-DOWN', { en: \`\${alias} is down.\`, zh: \`\${alias} 已停止。\`, remedy: fix });
    if (code === 'OTHER-CODE') decode('UTF-8');`;
  expect(codesIn('x.ts', source)).toEqual([
    {
      code: 'NODE-DOWN',
      message: { en: '… is down.', zh: '… 已停止。' },
      remedy: { en: 'Start it.', zh: '请启动。' },
    },
    { code: 'OTHER-CODE' },
  ]);
});

const message = { en: 'It is down.', zh: '已停止。' };
const remedy = { en: 'Start it.', zh: '请启动。' };

test('a code needs a remedy in both languages, and a listed remedy needs a code that has none', () => {
  const codes = new Map([
    ['A-OWN', [{ message }, { message, remedy }]],
    ['A-LISTED', [{ message }]],
  ]);
  const missing = ['A-LISTED has no remedy: add one in English and Chinese to scripts/code-remedies.json'];
  expect(remedyFaults(codes, { 'A-LISTED': remedy })).toEqual([]);
  expect(remedyFaults(codes, {})).toEqual(missing);
  expect(remedyFaults(codes, { 'A-LISTED': { en: remedy.en } })).toEqual(missing);
  expect(remedyFaults(codes, { 'A-GONE': remedy, 'A-LISTED': remedy, 'A-OWN': remedy })).toEqual([
    'A-GONE is not a code: remove it from scripts/code-remedies.json',
    'A-OWN already has a remedy: remove it from scripts/code-remedies.json',
  ]);
});

test('the section of a code ends with its listed remedy', () => {
  expect(codeSection('A-B', [{ message }], remedy, 'zh')).toBe(
    '## A-B\n\n- 已停止。\n\n**处理方法：** 请启动。',
  );
});

test('a long section leaves out only messages without a remedy', () => {
  const plain = [...'1234567'].map((en) => ({ message: { en } }));
  expect(codeSection('A-B', [...plain, { message, remedy }], undefined, 'en')).toBe(
    '## A-B\n\n- 1\n- 2\n- 3\n- 4\n- 5\n- It is down.\n  **What to do:** Start it.',
  );
  const advised = plain.map((each) => ({ ...each, remedy }));
  expect(codeSection('A-B', advised, undefined, 'en').match(/What to do/g)).toHaveLength(7);
});

test('a code gets the entry of a table that it names, not the first one', () => {
  const source = `const said = { a: { en: 'All is well.', zh: '正常' }, b: { en: 'Data is lost.', zh: '丢失' } };
    finding.error('SOME-CODE', { ...said.b });`;
  expect(codesIn('x.ts', source)[0].message.en).toBe('Data is lost.');
});
