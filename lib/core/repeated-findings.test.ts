import { expect, test } from 'vitest';
import type { Finding } from './finding';
import { mergeRepeats } from './repeated-findings';

const note = (n: number, seconds = 300, more: Partial<Finding> = {}): Finding => ({
  rule: 'X',
  severity: 'info',
  alias: `ctl${n}`,
  host: `h8${n}`,
  message: { en: `ctl${n} on h8${n} is killed after ${seconds} s`, zh: '' },
  ...more,
});

test('merges findings that differ only in their node and host, and names every node', () => {
  expect(mergeRepeats([note(1), note(2), note(3)])).toEqual([
    {
      ...note(1),
      why: {
        en: 'The same applies to ctl2 (h82), ctl3 (h83).',
        zh: '以下节点同样如此：ctl2 (h82)、ctl3 (h83)。',
      },
    },
  ]);
});

test('keeps a finding with a different value separate', () => {
  const merged = mergeRepeats([note(1), note(2, 10), note(3)]);
  expect(merged.map(({ alias }) => alias)).toEqual(['ctl1', 'ctl2']);
  expect(merged[1]).toEqual(note(2, 10));
});

test.each<Partial<Finding>>([{ severity: 'error' }, { accept: 'read' }, { fix: 'start-agents' }])(
  'never merges findings with %j',
  (more) => {
    const findings = [note(1, 300, more), note(2, 300, more)];
    expect(mergeRepeats(findings)).toEqual(findings);
  },
);
