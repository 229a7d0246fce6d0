import { expect, test } from 'vitest';
import { diagnoseOutage } from './diagnose';
import { shownLines } from './last-words';

const crash = '2024-01-05 00:00:00.000000 <ERROR> :Received signal 11';
const after = (time: string): string[] => [
  crash,
  ...Array<string>(60).fill(`2024-01-05 ${time}.000000 <INFO> :busy`),
];
const why = (log: string[]): string =>
  diagnoseOutage(
    { health: 'stopped', since: 2, witnessed: true, port: 1 },
    { bootedAt: 0 },
    { wroteAt: 1, output: log, log, fullDisks: [], portTaken: false },
  ).why.en;

test('a busy log does not hide why a node exited, and a line that the node outlived is no cause', () => {
  expect(why(after('00:00:02'))).toContain('crashed');
  expect(shownLines(after('00:00:02'))).toContain(crash);
  expect(why(after('00:05:00'))).toContain('killed');
});

test('without a known cause, the most frequent unknown errors come before the last lines', () => {
  const errors = ['odd', 'stale dn1', 'stale dn2'].map((text) => crash.replace('Received signal 11', text));
  const lines = shownLines([...errors, ...after('00:00:02').slice(1)]);
  expect(lines.slice(0, 2)).toEqual([`≥2× ${errors[2]}`, errors[0]]);
  expect(shownLines([...errors, ...after('00:00:02')])[0]).toBe(crash);
});
