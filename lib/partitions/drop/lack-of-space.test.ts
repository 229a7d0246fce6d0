import { expect, test } from 'vitest';
import { keepsWriting } from './rehearsals';
import { isForSpace } from './rehearse';

test.each([
  [300, 0.99, true],
  [20, 0.975, true],
  [20, 0.985, false],
  [5, 0.975, false],
])('above the threshold, with %d GB free and %d used, a volume takes partitions: %s', (free, used, takes) => {
  expect(keepsWriting(free * 1024 ** 3, used)).toBe(takes);
});

test.each([
  ['Cannot write /hdd/volumes/a: No space left on device', false, true],
  ['No volume can take the chunk', true, true],
  ['No volume can take the chunk', false, false],
  ['Cannot open /hdd/hdd1/volumes/node1: Permission denied', true, false],
])('“%s”, above the threshold: %s, is for lack of space: %s', (seen, isOver, expected) => {
  expect(isForSpace(seen, isOver)).toBe(expected);
});
