import { expect, test } from 'vitest';
import { mergeSameDiffs } from './same-diffs';

const diff = (host, value) => ({
  key: `controller.cfg:${host}`,
  places: [{ host }],
  lines: [
    { op: 'same', text: `localSite=${host}` },
    { op: 'add', text: `workerNum=${value}` },
  ],
});

test('the same change appears once, without the lines that differ between its files', () => {
  expect(mergeSameDiffs([diff('a', 4), diff('b', 8), diff('c', 4)])).toEqual([
    {
      keys: ['controller.cfg:a', 'controller.cfg:c'],
      places: [{ host: 'a' }, { host: 'c' }],
      lines: [{ op: 'add', text: 'workerNum=4' }],
    },
    { keys: ['controller.cfg:b'], places: [{ host: 'b' }], lines: diff('b', 8).lines },
  ]);
});
