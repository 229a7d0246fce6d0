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

test('a manual page must exist in both languages and be listed in pages.json', () => {
  expect(languageFaults([...whole, 'docs/dev/b.md'], ['a'])).toEqual([]);
  expect(languageFaults(whole.slice(0, -1), ['a'])).toEqual(['docs/a.zh.md is missing']);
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

test('an error code is extracted with its message and remedy, even if the remedy is a named constant', () => {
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

test('every error code needs a remedy in both languages, and unneeded entries in the remedy list are reported', () => {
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

test('an error code’s section ends with its remedy from the remedy list', () => {
  expect(codeSection('A-B', [{ message }], remedy, 'zh')).toBe(
    '## A-B\n\n- 已停止。\n\n**处理方法：** 请启动。',
  );
});

test('a long section omits only messages that have no remedy', () => {
  const plain = [...'1234567'].map((en) => ({ message: { en } }));
  expect(codeSection('A-B', [...plain, { message, remedy }], undefined, 'en')).toBe(
    '## A-B\n\n- 1\n- 2\n- 3\n- 4\n- 5\n- It is down.\n  **What to do:** Start it.',
  );
  const advised = plain.map((each) => ({ ...each, remedy }));
  expect(codeSection('A-B', advised, undefined, 'en').match(/What to do/g)).toHaveLength(7);
});

test('an error code gets the message from the table entry that it references, not from the first entry', () => {
  const source = `const said = { a: { en: 'All is well.', zh: '正常' }, b: { en: 'Data is lost.', zh: '丢失' } };
    finding.error('SOME-CODE', { ...said.b });`;
  expect(codesIn('x.ts', source)[0].message.en).toBe('Data is lost.');
});
