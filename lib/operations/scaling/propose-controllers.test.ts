import { expect, test } from 'vitest';
import { changedSpec, type NodeChange } from '@/lib/core/topology/change-nodes';
import { noClaims } from '@/lib/core/topology/claims';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { withHighAvailability } from '@/lib/core/topology/high-availability';
import { nodesOf } from '@/lib/core/topology/nodes';
import { withProposedControllers } from './propose-controllers';

const hosts = [1, 2, 3, 4, 5].map((at) => ({ name: `P${at}`, address: `10.0.0.${at}` }));
const specOn = (count: number) => defaultHaSpec(hosts.slice(0, count), { ha: false, controllers: 1 });
const proposed = (count: number, more: Partial<NodeChange> = {}) =>
  withProposedControllers(specOn(count), { hosts: [], add: [], remove: [], ha: true, ...more }, noClaims);

test.each([
  [4, [], hosts.slice(1, 3)],
  [1, hosts.slice(1, 3), hosts.slice(1, 3)],
  [1, hosts.slice(1), hosts.slice(1)],
])('ha alone gives the change that the console makes (%#)', (count, joining, chosen) => {
  expect(proposed(count, { hosts: joining })).toEqual(withHighAvailability(specOn(count), chosen));
});

test('two named controllers stay, and the single one is replaced instead of joining them', () => {
  const add = hosts.slice(1, 3).map(({ name, address }) => ({
    alias: `c${name}`,
    role: 'controller' as const,
    host: address,
    port: 9900,
  }));
  const after = nodesOf(changedSpec(specOn(3), proposed(3, { add })), 'controller');
  expect(after.map(({ alias }) => alias)).toEqual(['cP4', 'cP2', 'cP3']);
});

test('a complete change stays as it is, and too few hosts are named as the cause', () => {
  const complete = withHighAvailability(specOn(3), hosts.slice(1, 3));
  expect(withProposedControllers(specOn(3), complete, noClaims)).toBe(complete);
  expect(() => proposed(2)).toThrow('two more hosts');
});
