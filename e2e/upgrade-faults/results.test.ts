import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type Cell, keyOf, type Outcome } from './cells.ts';
import { Store } from './results.ts';

test('a batch that saves its stages keeps the results of a parallel batch', () => {
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-faults-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = path.join(dir, 'results.json');
  const cell: Cell = { goal: 'finish', stage: 'backup', fault: 'disk', moment: 'in' };
  const outcome: Outcome = { way: 'retried', seconds: 3 };
  const rollbacks = new Store(file);

  new Store(file).note(cell, outcome);
  rollbacks.kept.backStages = ['restore'];
  rollbacks.save();

  expect(new Store(file).kept).toMatchObject({
    backStages: ['restore'],
    results: { [keyOf(cell)]: outcome },
  });
});
