import { expect, test } from 'vitest';
import { filterHosts } from './filter';

const hosts = [
  { name: 'SH-01', address: '10.0.0.1', clusters: [{ name: '行情' }] },
  { name: 'bj-01', address: '10.0.0.2', nodeAddress: '192.168.1.2', clusters: [] },
];

test.each([
  ['', ['SH-01', 'bj-01']],
  [' sh-0 ', ['SH-01']],
  ['0.0.2', ['bj-01']],
  ['192.168', ['bj-01']],
  ['行情', ['SH-01']],
  ['.*', []],
])('the filter "%s" matches names, addresses and clusters', (text, names) => {
  expect(filterHosts(hosts, text).map(({ name }) => name)).toEqual(names);
});
