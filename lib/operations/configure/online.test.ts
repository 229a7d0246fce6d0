import { expect, test } from 'vitest';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { setOnline } from './online';

const cluster = { installations: [] } as unknown as ResolvedCluster;
const inputOf = (name: string, value: unknown) =>
  setOnline.input.parse({ clusterId: 'c', aliases: ['dn1'], name, value });

function problemOf(name: string): string | undefined {
  const it = { cluster, input: inputOf(name, '6') };
  return setOnline.validate(it as Parameters<typeof setOnline.validate>[0])[0]?.message.en;
}

test.each([
  'maxMemsize',
  ' maxMemSize ',
  'max_mem_size',
  'dn1.maxMemSize',
  'setMaxMemSize',
  'ｍaxMemSize\u00a0',
])('the name %j gets the suggestion maxMemSize', (name) => {
  expect(problemOf(name)).toMatch(/not a known parameter\. Did you mean maxMemSize\?$/);
});

test('only a known parameter is said to need a restart', () => {
  expect(problemOf('colourOfTheSky')).toMatch(/not a known parameter\.$/);
  expect(problemOf('workerNum')).toMatch(/only when a node starts/);
  expect(problemOf('globalDynamicLib')).toMatch(/only when a node starts/);
});

test('a value may be a JSON number or boolean', () => {
  expect([6, 0.5, true, ' 6 '].map((value) => inputOf('x', value).value)).toEqual(['6', '0.5', 'true', '6']);
  expect(() => inputOf('x', null)).toThrow();
});
