import { expect, test } from 'vitest';
import { nodeOf, terms } from '@/lib/testing/operations/known';
import { withDifferences } from './differences';
import type { HostLicence, NodeLicence } from './view';

const upTo = (maxNodes: number) => ({ ...terms, maxNodes, bindCpu: null, modules: -1, moduleNames: [] });
const node = (alias: string, hostId: string, maxNodes?: number): NodeLicence => ({
  ...nodeOf(alias, 'datanode', '/d'),
  hostId,
  ...(maxNodes && { loaded: upTo(maxNodes) }),
});
const host = (hostId: string, maxNodes: number): HostLicence => ({
  hostId,
  address: hostId,
  dir: '/d',
  kept: [],
  file: { name: 'dolphindb.lic', sha256: String(maxNodes), terms: upTo(maxNodes) },
});

test('flags a node or file whose licence differs from the rest, and a node that has not loaded its file', () => {
  const nodes = [node('a', 'h1', 9), node('b', 'h2', 9), node('c', 'h3', 3), node('d', 'h1')];
  const found = withDifferences(nodes, [host('h1', 9), host('h2', 20), host('h3', 9)]);
  expect(found.nodes.map(({ differs, pending }) => [differs, pending])).toEqual([
    [undefined, undefined],
    [undefined, true],
    [true, true],
    [undefined, undefined],
  ]);
  expect(found.hosts.map(({ differs }) => differs)).toEqual([undefined, true, undefined]);
});

test('marks a node as unverified when its licence file is invalid or could not be read', () => {
  const unread: HostLicence = { hostId: 'h2', address: 'h2', dir: '/d', kept: [] };
  const garbage: HostLicence = { ...unread, hostId: 'h3', file: { name: 'dolphindb.lic', sha256: 'x' } };
  const nodes = [node('a', 'h1', 9), node('b', 'h2', 9), node('c', 'h3', 9)];
  const found = withDifferences(nodes, [host('h1', 9), unread, garbage]);
  expect(found.nodes.map(({ unproven }) => unproven)).toEqual([undefined, true, true]);
});

test('flags nothing when all licences match or there is no data', () => {
  expect(withDifferences([], [])).toEqual({ nodes: [], hosts: [] });
  const { nodes, hosts } = withDifferences([node('a', 'h1', 9)], [host('h1', 9)]);
  expect([...nodes, ...hosts].some(({ differs }) => differs)).toBe(false);
});
