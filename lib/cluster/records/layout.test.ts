import { describe, expect, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { layOut, locate, resolveInstallations, type StoredInstallation } from './layout';

const one = { name: 'P1', address: '10.0.0.1' } as const;
const other = { name: 'P2', address: '10.0.0.2' } as const;
const hosts = [one, other].map(({ name, address }) => ({ id: name, address }));
const usual = defaultHaSpec([one, other]);
const second = { alias: 'controller2', role: 'controller' as const, host: other.address, port: 8800 };
const base = { ...usual, nodes: [...usual.nodes, second] };
const controller = (alias: string, port: number) => ({
  alias,
  role: 'controller' as const,
  host: one.address,
  port,
});
const withNodes = (nodes: ClusterSpec['nodes']) => ({ installDir: '/opt/ddb/', spec: { ...base, nodes } });
const lines = (all: StoredInstallation[]) =>
  all.map((at) => [at.hostId, at.dir, at.controller, at.agent].filter(Boolean).join(' '));

describe('a layout', () => {
  test('gives each controller on a host its own directory, and puts the agent in the first one', () => {
    expect(lines(layOut(withNodes(base.nodes), hosts))).toEqual([
      'P1 /opt/ddb controller1 agent1',
      'P2 /opt/ddb controller2 agent2',
    ]);
    const crowded = withNodes([controller('c2', 1), controller('c3', 2), ...base.nodes]);
    expect(lines(layOut(crowded, hosts))).toEqual([
      'P1 /opt/ddb_1 c2 agent1',
      'P1 /opt/ddb_2 c3',
      'P1 /opt/ddb_3 controller1',
      'P2 /opt/ddb controller2 agent2',
    ]);
  });

  test('keeps existing directories when nodes are added, removed or renamed', () => {
    const known = [
      { hostId: 'P1', number: 1, dir: '/srv/a', controller: 'controller1' },
      { hostId: 'P1', number: 4, dir: '/srv/b', agent: 'old' },
    ];
    const grown = withNodes([...base.nodes, controller('c9', 1)]);
    expect(lines(layOut(grown, hosts, known))).toEqual([
      'P1 /srv/a controller1',
      'P1 /srv/b c9 agent1',
      'P2 /opt/ddb controller2 agent2',
    ]);
    const more = withNodes([...base.nodes, controller('c8', 1), controller('c9', 2)]);
    expect(lines(layOut(more, hosts, known))[2]).toBe('P1 /opt/ddb_5 c9');
    const shrunk = withNodes(base.nodes.filter(({ role }) => role !== 'agent'));
    expect(lines(layOut(shrunk, hosts, known))).toEqual(['P1 /srv/a controller1', 'P2 /opt/ddb controller2']);
  });
});

test('resolves each node’s installation paths and start method, including custom ones', () => {
  const places = {
    programs: '/srv/bin',
    work: '/srv',
    config: '/etc/ddb',
    data: '/ssd',
    log: '/var/log/ddb',
  };
  const stored = [
    { hostId: 'P1', number: 1, dir: '/srv/bin', places, controller: 'controller1', agent: 'agent1' },
    { hostId: 'P2', number: 1, dir: '/opt/a', controller: 'controller2' },
    { hostId: 'P2', number: 2, dir: '/opt/b', agent: 'agent2', start: { agent: { unit: 'ddb.service' } } },
  ];
  const all = resolveInstallations(stored, base, hosts);
  expect(all[0]?.controller).toMatchObject({ dir: '/srv/bin', places });
  expect(all[0]?.nodes).toMatchObject([{ alias: 'datanode1', places }, { alias: 'computenode1' }]);
  expect(all.map(({ files }) => Object.keys(files))).toEqual([
    ['controller.cfg', 'cluster.cfg', 'cluster.nodes', 'agent.cfg'],
    ['controller.cfg', 'cluster.cfg', 'cluster.nodes'],
    ['agent.cfg'],
  ]);
  expect(all[1]?.nodes).toEqual([]);
  expect(all[2]).toMatchObject({ agent: { start: { unit: 'ddb.service' } }, nodes: [{ dir: '/opt/b' }, {}] });
  expect(() => locate(stored.slice(1), base, hosts)).toThrow('controller1');
});
