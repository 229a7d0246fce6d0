import { expect, test } from 'vitest';
import { selectedNodes } from './selection';

const read = (search: string, limit = 12) =>
  selectedNodes(
    new URLSearchParams(search),
    [
      { alias: 'cn1', role: 'computenode' },
      { alias: 'dn1', role: 'datanode' },
      { alias: 'agent1', role: 'agent' },
      { alias: 'ctl1', role: 'controller' },
    ],
    limit,
  );

test('the Logs tab opens with controllers, data and compute nodes, up to the limit', () => {
  expect(read('')).toEqual(['ctl1', 'dn1', 'cn1']);
  expect(read('levels=ERROR', 2)).toEqual(['ctl1', 'dn1']);
});

test('a link shows only the known nodes it names', () => {
  expect(read('nodes=dn1,removed,agent1&node=agent1')).toEqual(['dn1', 'agent1']);
  expect(read('node=removed')).toEqual([]);
});

test('a cleared selection stays empty', () => {
  expect(read('nodes=')).toEqual([]);
});
