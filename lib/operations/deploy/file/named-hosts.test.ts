import { expect, test } from 'vitest';
import { namedHosts } from './export-spec';

const exported = (keys, names) => {
  const hosts = (all) => all.map((name, at) => ({ name, address: `10.0.0.${at + 1}` }));
  return namedHosts({ spec: { hosts: hosts(keys) }, hostList: hosts(names) }).map(({ name }) => name);
};

test('an exported host has its name in Deck, or else a key that no other host has', () => {
  const keys = ['P1', 'P2', 'P3'];
  expect(exported(keys, ['db-1', '10.0.0.2', '债券 1'])).toEqual(['db-1', 'P2', 'P3']);
  expect(exported(keys, ['P2', '10.0.0.2:2222', 'P1'])).toEqual(['P2', 'P3', 'P1']);
  expect(exported(['10.0.0.1'], ['10.0.0.1'])).toEqual(['P1']);
});
