import { expect, test } from 'vitest';
import { renderManual } from '@/lib/manual/render';
import { codeSection, remedyFaults } from './code-reference.mjs';

const message = { en: 'It is down.', zh: '已停止。' };
const remedy = { en: 'Start it.', zh: '请启动。' };

test('every error code needs a remedy in both languages, and unneeded entries in the remedy list are reported', () => {
  const codes = new Map([
    ['A-OWN', [{ message }, { message, remedy }]],
    ['A-LISTED', [{ message }]],
  ]);
  const missing = ['A-LISTED has no remedy: add one in English and Chinese to lib/core/remedies'];
  expect(remedyFaults(codes, { 'A-LISTED': remedy })).toEqual([]);
  expect(remedyFaults(codes, {})).toEqual(missing);
  expect(remedyFaults(codes, { 'A-LISTED': { en: remedy.en } })).toEqual(missing);
  expect(remedyFaults(codes, { 'A-GONE': remedy, 'A-LISTED': remedy, 'A-OWN': remedy })).toEqual([
    'A-GONE is not a code: remove it from lib/core/remedies',
    'A-OWN already has a remedy: remove it from lib/core/remedies',
  ]);
});

test('a code needs no remedy if all its messages are questions', () => {
  const question = { message, isQuestion: true };
  expect(remedyFaults(new Map([['A-B', [question]]]), {})).toEqual([]);
  expect(remedyFaults(new Map([['A-B', [question, { message }]]]), {})).toHaveLength(1);
});

test('an error code’s section ends with its remedy from the remedy list', () => {
  expect(codeSection('A-B', [{ message }], remedy, 'zh')).toBe(
    '## A-B\n\n- 已停止。\n\n**处理方法：** 请启动。',
  );
});

test('a long section lists every message', () => {
  const plain = [...'123456789'].map((en) => ({ message: { en } }));
  expect(codeSection('A-B', plain, undefined, 'en').match(/^- /gm)).toHaveLength(9);
});

test('text in backticks is served as code, and other Markdown as text', () => {
  const entries = [{ message: { en: 'Run `ls *_x` in <dir> *now*.' } }];
  expect(
    renderManual({ file: 'codes.md', markdown: codeSection('A-B', entries, undefined, 'en') }),
  ).toContain('Run <code>ls *_x</code> in &lt;dir&gt; *now*.');
});

test('the remedy list serves the messages of a code that have no remedy of their own', () => {
  const entries = [{ message, remedy }, { message: { en: 'It is old.', zh: '过旧。' } }];
  const general = { en: 'Upgrade it.', zh: '请升级。' };
  expect(remedyFaults(new Map([['A-B', entries]]), { 'A-B': general })).toEqual([]);
  expect(codeSection('A-B', entries, general, 'en')).toBe(
    '## A-B\n\n- It is down.\n  **What to do:** Start it.\n- It is old.\n  **What to do:** Upgrade it.',
  );
});

test('a message with several remedies is listed once', () => {
  const entries = [{ message }, { message, remedy }, { message, remedy: { en: 'Wait.' } }];
  expect(codeSection('A-B', entries, undefined, 'en')).toBe(
    '## A-B\n\n- It is down.\n  **What to do, depending on the case:**\n  - Start it.\n  - Wait.',
  );
});

test('a remedy that a message has only sometimes is marked so', () => {
  expect(codeSection('A-B', [{ message }, { message, remedy }], undefined, 'en')).toContain(
    'depending on the case',
  );
});
