import { expect, test } from 'vitest';
import { byNodeAddress, hostLabel } from './host-label';

test.each([
  ['shared-box', '10.0.0.81', 'shared-box (10.0.0.81)'],
  [undefined, '10.0.0.81', '10.0.0.81'],
  ['10.0.0.81', '10.0.0.81', '10.0.0.81'],
  ['192.168.1.5', '10.0.0.81', '10.0.0.81'],
  ['db1:2222', 'db1', 'db1'],
])('a host named %s at %s is labelled %s', (name, address, label) => {
  expect(hostLabel({ name, address })).toBe(label);
});

test('an address that the nodes of several hosts use names none of them', () => {
  const local = ['a', 'b'].map((name) => ({ name, address: name, nodeAddress: '127.0.0.1' }));
  const hosts = [...local, { name: 'c', address: 'c.example.com', nodeAddress: '10.0.0.3' }];
  expect(byNodeAddress(hosts)).toEqual([{ name: 'c', address: '10.0.0.3' }]);
});
