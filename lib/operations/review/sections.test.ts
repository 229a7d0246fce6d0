import { expect, test } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import type { PlanSummary } from '@/lib/runs/outline-view';
import { linesOf, sectionsOf } from './sections';

const text = (en: string) => ({ en, zh: '' });
const summary: PlanSummary = {
  changes: text('changes'),
  interrupts: text('Nobody.'),
  back: text('back'),
  impact: 'some',
};
const away = finding.warning('OPERATE-AWAY', { ...text('away'), accept: 'read', routine: true });

test('a consequence is folded only while the verdict states it, and a hazard never is', () => {
  expect(sectionsOf([away], summary).folded).toEqual([away]);
  expect(sectionsOf([away], { ...summary, impact: 'none' }).consequences).toEqual([away]);
  expect(sectionsOf([away]).consequences).toEqual([away]);
  expect(sectionsOf([{ ...away, rule: 'DESTROY-CONFIRM' }], summary).consequences).toHaveLength(1);
  expect(sectionsOf([{ ...away, routine: false }], summary).hazards).toHaveLength(1);
});

test('only what changes is shown, with how to undo a destructive step', () => {
  const texts = (destructive: boolean) =>
    Object.values(linesOf(summary, destructive)).map((lines) => lines.map(({ text }) => text.en));
  expect(texts(false)).toEqual([['changes'], ['back']]);
  expect(texts(true)).toEqual([['changes', 'back'], []]);
});
