import { expect, test } from 'vitest';
import { hosts } from '@/lib/testing/hosts';
import { changedSpec, movedNodes, type NodeChange } from './change-nodes';
import { changeFindings } from './change-nodes-findings';
import { noClaims } from './claims';
import { defaultHaSpec } from './defaults';
import { moreControllers, rebuilt, retired, spreadOut } from './migrations';
import { namesOf, nodesOn } from './nodes';
import { destinationOf, placementsOf } from './replicas';
import type { ClusterSpec } from './spec';

const three = defaultHaSpec(hosts(3));
const fourth = { name: 'P4', address: '10.0.0.83' };

/** Returns the nodes of each host after a valid change. */
function after(spec: ClusterSpec, nodeChange: NodeChange): string[] {
  expect(changeFindings(spec, nodeChange)).toEqual([]);
  const changed = changedSpec(spec, nodeChange);
  return changed.hosts.map(({ address }) =>
    namesOf(nodesOn(changed, address).toSorted((a, b) => a.alias.localeCompare(b.alias))),
  );
}

test.each([1, 2])(
  'migrating pseudo-HA from %i servers puts a controller, an agent and a data node on each of three servers',
  (count) => {
    const spec = defaultHaSpec(hosts(count), { ha: true });
    expect(after(spec, spreadOut(spec, hosts(3).slice(count)))).toEqual(
      [1, 2, 3].map((n) => `agent${n}, controller${n}, node${n}`),
    );
  },
);

test('adding two controllers on new hosts adds no agents', () => {
  expect(after(three, moreControllers(three, hosts(5).slice(3), noClaims)).slice(3)).toEqual([
    'controller4',
    'controller5',
  ]);
});

test('a retired server’s nodes are moved, while a lost server’s nodes are replaced with new ones', () => {
  expect(after(three, retired(three, '10.0.0.81', fourth))[2]).toBe(
    'agent2, computenode2, controller2, datanode2',
  );
  const anew = rebuilt(three, '10.0.0.82', fourth);
  expect(after(three, anew)[2]).toBe('agent4, computenode4, controller4, datanode4');
  expect(movedNodes(three, anew)).toEqual([]);
});

const [placement = { copies: 0, groups: [] }] = placementsOf(
  defaultHaSpec(hosts(3), { dataNodesPerHost: 2 }),
  ['datanode6'],
);
const days = Array.from({ length: 30 }, (_, day) => `/prices/${day}`);
const to = (path: string, full?: string[]) =>
  destinationOf({ path, holders: ['datanode1', 'datanode6'] }, placement, full);

test('replicas are spread over the remaining nodes, except those with a full disk or a replica on their host', () => {
  expect(new Set(days.map((day) => to(`${day}/a`)))).toEqual(
    new Set(['datanode3', 'datanode4', 'datanode5']),
  );
  expect(to('/prices/1/a', ['datanode3', 'datanode4', 'datanode5'])).toBeUndefined();
});

test('the tables of one partition go to the same node', () => {
  for (const day of days) expect(to(`${day}/a`)).toBe(to(`${day}/b`));
});
