import { expect, test } from 'vitest';
import { featureState } from './features';
import { type Check, failuresFor, type Rehearsal, type RestoreKind, rehearsalProblem } from './rehearsal';

const failed = (check: Check, state: 'failed' | 'unavailable' = 'failed'): Rehearsal => ({
  result: { at: '', version: '3.00.2', checks: [{ check, engine: 'TSDB', state }] },
});
const kinds: RestoreKind['into'][] = ['new-database', 'new-table', 'table', 'partitions'];
const disabled = (rehearsal: Rehearsal, engine: string, oddValues = false) =>
  kinds.filter((into) => failuresFor(rehearsal, [{ engine, into, oddValues }]).length > 0);

test.each<[Check, string[], string[]]>([
  ['other-tables', kinds.slice(1), kinds.slice(1)],
  ['scheme', kinds.slice(1), kinds.slice(1)],
  ['backup', kinds, []],
  ['values', kinds, []],
  ['swap', kinds.slice(1), []],
  ['second-backup', kinds.slice(1), []],
  ['partitions', ['partitions'], []],
  ['odd-values', [], []],
])('a failed %s check disables only the restores that it affects', (check, sameEngine, otherEngine) => {
  expect([disabled(failed(check), 'TSDB'), disabled(failed(check), 'OLAP')]).toEqual([
    sameEngine,
    otherEngine,
  ]);
});

test('odd partition values disable every restore of such a table', () => {
  expect(disabled(failed('odd-values'), 'OLAP', true)).toEqual(kinds);
});

test('a failure limits the feature, and outweighs a later attempt that could not run', () => {
  const reason = { code: 'X', text: { en: 'Down.', zh: '' } };
  const incomplete = { at: '', runId: '', reason };
  const report = { checkedAt: '', nodes: [], functions: [], rehearsal: failed('swap') };
  expect(featureState(report, 'tableRestore')).toMatchObject({ state: 'limited' });
  expect(rehearsalProblem({ ...failed('swap'), incomplete })?.state).toBe('failed');
  expect(rehearsalProblem({ incomplete })?.state).toBe('incomplete');
  expect(rehearsalProblem(failed('backup', 'unavailable'))).toBeUndefined();
});
