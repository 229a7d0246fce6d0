import { expect, test } from 'vitest';
import type { HeldItem } from './held-items';
import { startNote } from './words';

const title = { en: 'Restart prod', zh: '重启 prod' };
const startAt = '2027-01-05T02:00:00.000Z';
const request: HeldItem = { kind: 'request', id: 'r', title, detail: title, startAt, isScheduled: true };

test('a confirmation names each request that then starts by itself, and says which are overdue', () => {
  const note = (item: HeldItem, late: number) => startNote(item, Date.parse(startAt) + late)?.en;
  expect(note(request, 1)).toBe('“Restart prod” is overdue and starts at once.');
  expect(note(request, -1)).toBe('“Restart prod” starts at its scheduled time.');
  expect(note({ ...request, isScheduled: false }, 1)).toBeUndefined();
});
