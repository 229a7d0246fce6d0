// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code
import { expect, test } from 'vitest';
import { codesIn } from './codes.mjs';

type Text = { en: string; zh: string };
type Entry = { code: string; message: Text; remedy?: Text };

const codesOf = (source: string, others = {}): Entry[] =>
  codesIn(new Map(Object.entries({ 'lib/core/diagnosis/x.ts': source, ...others })));
const linesOf = (source: string, others = {}) =>
  codesOf(source, others).map(({ code, message, remedy }) =>
    [code, message?.en, message?.zh, remedy?.en].filter(Boolean).join(' | '),
  );

test('an error code is extracted with its message and remedy, even if the remedy is a named constant', () => {
  const source = `const fix = { en: 'Start it.', zh: '请启动。' };
    say.error('NODE-DOWN', { en: \`\${alias} is down.\`, zh: \`\${alias} 已停止。\`, remedy: fix });
    if (code === 'OTHER-CODE') decode('UTF-8');`;
  expect(codesOf(source)).toEqual([
    {
      code: 'NODE-DOWN',
      message: { en: '… is down.', zh: '… 已停止。' },
      remedy: { en: 'Start it.', zh: '请启动。' },
    },
    { code: 'OTHER-CODE' },
  ]);
});

test('an error code gets the message from the table entry that it references, not from the first entry', () => {
  const source = `const said = { a: { en: 'All is well.', zh: '正常' }, b: { en: 'Data is lost.', zh: '丢失' } };
    finding.error('SOME-CODE', { ...said.b });`;
  expect(codesOf(source)[0].message.en).toBe('Data is lost.');
});

test('a message is found through an imported helper and a spread', () => {
  const source = `import { text } from '@/lib/core/text';
    new AppError('A-B', { ...text('No route.', '不通。'), ...detail, remedy: text('Retry.', '重试。') });`;
  const others = { 'lib/core/text.ts': 'export const text = (en, zh) => ({ en, zh });' };
  expect(linesOf(source, others)).toEqual(['A-B | No route. | 不通。 | Retry.']);
});

test('each branch is listed with its own remedy, under a code held in a constant', () => {
  const source = `const text = shared ? { en: 'Shared.', zh: '共用' } : { en: 'Alone.', zh: '独占' };
    const rule = 'A-B';
    info(rule, { ...text, remedy: !shared ? { en: 'Wait.', zh: '等' } : { en: 'Split.', zh: '拆' } });`;
  expect(linesOf(source)).toEqual(['A-B | Shared. | 共用 | Split.', 'A-B | Alone. | 独占 | Wait.']);
});

test('a conditional code gets only the message of its own branch', () => {
  const source = `fail(full ? 'A-FULL' : 'A-COPY', full ? { en: 'Full.', zh: '满' } : { en: 'Failed.', zh: '败' });`;
  expect(linesOf(source)).toEqual(['A-FULL | Full. | 满', 'A-COPY | Failed. | 败']);
});

test('text that a helper receives is written out for each caller', () => {
  const source = [
    "const block = (why, remedy) => fail('A-B', { en: `Held. ${why.en}`, zh: `受阻。${why.zh}`, remedy });",
    "block({ en: 'No root.', zh: '无权' }, { en: 'Use sudo.', zh: '提权' });",
    "block({ en: 'Busy.', zh: '忙' }, { en: 'Wait.', zh: '等' });",
  ].join('\n');
  expect(linesOf(source)).toEqual([
    'A-B | Held. No root. | 受阻。无权 | Use sudo.',
    'A-B | Held. Busy. | 受阻。忙 | Wait.',
  ]);
});

test.each([
  ['a group of a log signature', 'Port $1 is taken', '端口 $1', 'Port … is taken | 端口 …'],
  ['adjacent values', '${a}:${b} has ${c} ${d}', '${a}${b} 有', '… has … | … 有'],
  [
    'a conditional phrase',
    "${x ? 'After' : 'During'} it",
    "${a} ${x ? '之后' : '期间'}",
    'After it | … 之后',
  ],
  [
    'an optional suffix',
    "It is ${a}${x ? ' (default)' : ''}.",
    "为 ${a}${x ? '（默认）' : ''}。",
    'It is …. | 为 …。',
  ],
  ['a plural', "${n} ${n === 1 ? 'node' : 'nodes'}", '${n} 个', '… nodes | … 个'],
  ['a stand-in for a value', "It is ${x ? 'hidden' : a}", "为 ${x ? '隐藏' : a}", 'It is … | 为 …'],
])('%s is readable', (_, en, zh, expected) => {
  expect(linesOf(`fail('A-B', { en: \`${en}\`, zh: \`${zh}\` });`)).toEqual([`A-B | ${expected}`]);
});
