import { expect, test } from 'vitest';
import { activeStatuses, runFrom, stepFrom } from './transitions';

test('succeeded runs and succeeded or skipped steps have no further transitions', () => {
  expect(Object.values(runFrom).flat()).not.toContain('succeeded');
  expect(Object.values(stepFrom).flat()).not.toContain('succeeded');
  expect(Object.values(stepFrom).flat()).not.toContain('skipped');
});

test('a failed, cancelled or interrupted run can only be queued again', () => {
  for (const end of ['failed', 'cancelled', 'interrupted'] as const) {
    const next = Object.entries(runFrom).filter(([, from]) => from.includes(end));
    expect(next.map(([to]) => to)).toEqual(['queued']);
  }
});

test('a paused run does not count as active, and can only be queued again or cancelled', () => {
  expect(activeStatuses).not.toContain('paused');
  const next = Object.entries(runFrom).filter(([, from]) => from.includes('paused'));
  expect(next.map(([to]) => to).sort()).toEqual(['cancelled', 'queued']);
});
