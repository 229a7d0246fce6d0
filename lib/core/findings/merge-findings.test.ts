import { expect, test } from 'vitest';
import { lintCluster } from '@/lib/core/lint/lint';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { Finding, Question } from './finding';
import { addedFindings, byCause, distinctFindings, mergeFindings } from './merge-findings';

const note = (n: number, more: Partial<Question> = {}): Finding => ({
  rule: 'X',
  severity: 'info',
  alias: `ctl${n}`,
  host: `h8${n}`,
  message: { en: `ctl${n} is killed after ${n} s`, zh: '' },
  ...more,
});
const twelve = Array.from({ length: 12 }, (_, at) => at + 1);
const aliases = (causes: Finding[][]) => causes.map((cause) => cause.map(({ alias }) => alias).join());

test.each<Partial<Question>>([{}, { severity: 'error' }, { accept: 'read' }])(
  'findings with %j on twelve nodes take one row, which keeps each of them whole',
  (more) => {
    const [first, ...similar] = twelve.map((n) => note(n, more));
    expect(mergeFindings([first, ...similar])).toEqual([{ ...first, similar }]);
  },
);

test('the words of a finding do not decide its row', () => {
  const reworded = note(2, { message: { en: 'Other words', zh: '' }, remedy: { en: 'Wait.', zh: '' } });
  expect(mergeFindings([note(1), reworded])).toEqual([{ ...note(1), similar: [reworded] }]);
  expect(mergeFindings([note(1), note(1, { rule: 'Y' })])).toHaveLength(2);
});

test('a row shows the evidence of each subject', () => {
  const full = (n: number) => note(n, { alias: undefined, seen: `9${n}%` });
  expect(mergeFindings([full(1), full(2)])).toMatchObject([{ seen: 'h81: 91%\nh82: 92%' }]);
});

test('different facts about one subject, or about none, each have a row', () => {
  const other = note(1, { message: { en: 'ctl1 has no limit', zh: '' } });
  expect(mergeFindings([note(1), other, note(2)])).toEqual([note(1), { ...other, similar: [note(2)] }]);
  const general = [1, 2].map((n) => note(n, { alias: undefined, host: undefined }));
  expect(mergeFindings(general)).toEqual(general);
});

test.each<Partial<Question>>([{ accept: 'word', deletes: 'rows' }, { accept: 'answer' }])(
  'a question with %j is never folded',
  (more) => {
    const questions = [note(1, more), note(2, more)];
    expect(mergeFindings(questions)).toEqual(questions);
  },
);

test('one cause has one code, severity and kind of confirmation, and each answer stands alone', () => {
  const causes = byCause([
    note(1, { accept: 'read' }),
    note(2, { accept: 'read' }),
    note(3, { accept: 'read', rule: 'Y' }),
    note(4, { accept: 'word' }),
    note(5, { accept: 'answer' }),
    note(6, { accept: 'answer' }),
    note(7, { accept: 'read', routine: true }),
    note(8, { accept: 'read', severity: 'error' }),
    note(9),
  ]);
  expect(aliases(causes)).toEqual(['ctl1,ctl2', 'ctl3', 'ctl4', 'ctl5', 'ctl6', 'ctl7', 'ctl8', 'ctl9']);
});

test.each<Partial<Question>>([{ seen: 'b' }, { host: 'h2' }, { severity: 'error' }, { accept: 'word' }])(
  'the same sentence with %j is not a copy',
  (more) => {
    const one = note(1);
    const other = note(1, more);
    expect(distinctFindings([one, other, note(1)])).toEqual([one, other]);
    expect(addedFindings([one], [note(1), other])).toEqual([other]);
  },
);

test('a problem in the configuration of three hosts takes one row, and the figures of each stay readable', () => {
  const hosts = [16, 16, 8].map((memoryGb, at) => ({
    name: `P${at}`,
    address: `10.0.0.${at + 1}`,
    memoryGb,
  }));
  const spec = defaultHaSpec(hosts);
  spec.controllerSettings.logLevel = 'DEBUG';
  const found = lintCluster({ spec, hosts, now: new Date() });
  for (const code of ['V-RES-02', 'V-RES-13']) {
    const [first, ...similar] = found.filter(({ rule }) => rule === code);
    expect(similar).toHaveLength(2);
    expect(mergeFindings(found).filter(({ rule }) => rule === code)).toMatchObject([
      { message: first.message, similar },
    ]);
  }
});

test('a hazard that lists its own items keeps its row', () => {
  const losses = [1, 2].map((n) =>
    note(n, { accept: 'read', message: { en: `Loses:\nengine ${n}`, zh: '' } }),
  );
  expect(mergeFindings(losses)).toEqual(losses);
});
