import { expect, test } from 'vitest';
import { parseTopic } from './stream-topic';

const node = { publisher: 'node_2', site: { host: 'h', port: 8848, alias: 'node_2' } };
const group = { publisher: 'my_cluster_11' };

test.each([
  ['h:8848:node_2/trades/vwap', node],
  ['h:8848:node_2/trades', { ...node, action: '' }],
  ['h:8848/node_2/trades/vwap', node],
  ['h:8848:node_2/trades/vwap/sub1', node],
  ['my_cluster_11/trades/vwap', group],
  ['my_cluster_11/trades/vwap/sub1', group],
  ['NODE1/trades/vwap', { publisher: 'NODE1' }],
  ['unknown', { publisher: '', table: 'unknown', action: '' }],
])('parses the topic %s', (topic, parts) => {
  expect(parseTopic(topic)).toEqual({ table: 'trades', action: 'vwap', ...parts });
});
