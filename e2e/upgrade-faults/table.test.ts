import { expect, test } from 'vitest';
import { type Cell, keyOf, missing } from './cells.ts';
import type { Kept } from './results.ts';
import { describeOutcome, reportOf } from './table.ts';

const cell: Cell = { goal: 'finish', stage: 'backup', fault: 'disk', moment: 'in' };
const kept: Kept = {
  stages: ['check', 'backup'],
  backStages: ['restore'],
  calls: {},
  versions: ['1', '2'],
  hosts: 3,
  results: { [keyOf(cell)]: { way: 'retried', code: 'BACKUP-NO-SPACE', seconds: 3 } },
};

test('a cell with no outcome reads "not run", and an unrecoverable outcome is shown in bold', () => {
  expect(describeOutcome(undefined)).toBe('not run');
  expect(describeOutcome({ way: 'no-way-on', code: 'X', at: 'verify', seconds: 1 })).toBe(
    '**STUCK** X in verify',
  );
});

test('the list of missing cells follows the stages and omits those that have an outcome', () => {
  const about = { goal: 'finish', fault: 'disk', moment: 'in' } as const;
  expect(missing(kept.stages, kept.results, about).map(({ stage }) => stage)).toEqual(['check']);
});

test('the report has a row for every stage of the upgrade and of the rollback', () => {
  const text = reportOf(kept);
  expect(text).toContain('| `backup` | not run | BACKUP-NO-SPACE; resumed, finished | not run |');
  expect(text).toContain('| `restore` | not run |');
});
