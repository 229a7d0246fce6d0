import { describe, expect, it } from 'vitest';
import { refreshSpecHosts } from './change-hosts';
import { suggestHostNodes, suggestNodes } from './change-nodes-defaults';
import { changeFindings } from './change-nodes-findings';
import { type Claims, directoryOwner, freeDirectory, noClaims, onFreePorts, withoutClashes } from './claims';
import { defaultHaSpec } from './defaults';

const addresses = ['10.0.0.80', '10.0.0.81', '10.0.0.82'];
const specOn = (hosts: string[]) =>
  defaultHaSpec(hosts.map((address, at) => ({ name: `P${at + 1}`, address })));
const prod = { kind: 'cluster' as const, name: 'prod' };
const portsOf = (nodes: { port: number }[]) => [...new Set(nodes.map(({ port }) => port))].sort();

/** The tutorial's cluster on these hosts, in its usual directory. */
const taken = (hosts: string[], more: Partial<Claims> = {}): Claims => ({
  ...noClaims,
  ports: specOn(hosts).nodes.map(({ host, port }) => ({ server: host, port, owner: prod })),
  directories: hosts.map((server) => ({ server, dir: '/opt/dolphindb', owner: prod })),
  ...more,
});

describe('a new cluster', () => {
  it('gets the tutorial’s ports and directory when no other cluster uses them', () => {
    const spec = specOn(addresses);
    expect(onFreePorts(spec.nodes, taken(['10.0.0.90']))).toEqual(spec.nodes);
    expect(freeDirectory('/opt/dolphindb', spec, taken(['10.0.0.90']))).toBe('/opt/dolphindb');
  });

  it('shifts all its ports equally on every host, even if only one host has another cluster', () => {
    const spec = specOn(addresses);
    const nodes = onFreePorts(spec.nodes, taken(['10.0.0.81']));
    expect(portsOf(nodes)).toEqual([8810, 8811, 8812, 8813]);
    expect(nodes.filter(({ role }) => role === 'datanode').map(({ port }) => port)).toEqual([
      8812, 8812, 8812,
    ]);
    expect(freeDirectory('/opt/dolphindb', spec, taken(['10.0.0.81']))).toBe('/opt/dolphindb-2');
  });

  it('avoids ports that are in use on the same server under a different address', () => {
    const spec = specOn(['db1.example']);
    const servers = { 'db1.example': '10.0.0.80', '10.0.0.80': '10.0.0.80' };
    expect(portsOf(onFreePorts(spec.nodes, taken(['10.0.0.80'], { servers })))[0]).toBe(8810);
  });

  it('conflicts with another cluster’s directory, its parents and its children, but not with a sibling', () => {
    const claims = taken(['10.0.0.80']);
    const owner = (dir: string) => directoryOwner(claims, { host: '10.0.0.80', dir })?.owner.name;
    expect(['/opt/dolphindb', '/opt/dolphindb/two', '/opt'].map(owner)).toEqual(['prod', 'prod', 'prod']);
    expect(owner('/opt/dolphindb2')).toBeUndefined();
    const above = { ...claims, directories: [{ server: '10.0.0.80', dir: '/opt', owner: prod }] };
    expect(freeDirectory('/opt/dolphindb', specOn(['10.0.0.80']), above)).toBe('/opt/dolphindb');
  });
});

describe('resolving a port conflict', () => {
  it('changes a port on all hosts when it is taken on one, and leaves the other ports unchanged', () => {
    const { nodes } = specOn(addresses);
    const claims = {
      ...noClaims,
      ports: [
        { server: '10.0.0.81', port: 8800, owner: prod },
        { server: '10.0.0.80', port: 8810, owner: { ...prod, kind: 'draft' as const, yields: true } },
      ],
    };
    expect(portsOf(withoutClashes(nodes, claims))).toEqual([8801, 8802, 8803, 8820]);
  });

  it('resets a single conflicting port to the one that the other hosts use', () => {
    const nodes = onFreePorts(specOn(addresses).nodes, taken(addresses));
    const typed = nodes.map((node, at) => (at === 0 ? { ...node, port: 8800 } : node));
    expect(withoutClashes(typed, taken(addresses))).toEqual(nodes);
  });
});

describe('a draft whose hosts change', () => {
  it('moves to ports that are free on all hosts, but moves only new nodes once deployment has started', () => {
    const one = specOn(['10.0.0.80']);
    const claims = taken(['10.0.0.81']);
    const moved = refreshSpecHosts(one, ['10.0.0.80', '10.0.0.81'], claims);
    expect(moved.nodes.every(({ port }) => port >= 8810)).toBe(true);
    const begun = refreshSpecHosts(one, ['10.0.0.80', '10.0.0.81'], { ...claims, begun: true });
    expect(begun.nodes.slice(0, one.nodes.length)).toEqual(one.nodes);
    expect(begun.nodes.slice(one.nodes.length).every(({ port }) => port >= 8810)).toBe(true);
  });

  it('keeps its ports when no host is added', () => {
    const spec = specOn(addresses);
    expect(refreshSpecHosts(spec, addresses, taken(addresses))).toEqual(spec);
  });
});

describe('nodes that join a cluster', () => {
  const spec = specOn(addresses);
  const neighbour = (host: string, port: number): Claims => ({
    ...noClaims,
    ports: [{ server: host, port, owner: prod }],
  });

  it('get one port that is free on all the hosts', () => {
    const nodeChange = { role: 'datanode' as const, hosts: addresses, each: 1 };
    expect(portsOf(suggestNodes(spec, nodeChange, noClaims))).toEqual([8804]);
    expect(portsOf(suggestNodes(spec, nodeChange, neighbour('10.0.0.81', 8804)))).toEqual([8805]);
    expect(suggestNodes(spec, { ...nodeChange, each: 2 }, noClaims).map(({ port }) => port)).toEqual([
      8804, 8805, 8804, 8805, 8804, 8805,
    ]);
  });

  it('get free ports on a newly added host', () => {
    const counts = { controller: 0, datanode: 1, computenode: 1 };
    const ports = (claims: Claims) =>
      suggestHostNodes(spec, '10.0.0.90', counts, claims).map(({ port }) => port);
    expect(ports(taken(['10.0.0.80']))).toEqual([8801, 8802, 8803]);
    expect(ports(taken(['10.0.0.90']))).toEqual([8811, 8812, 8813]);
  });

  it('are rejected on another cluster’s port, and a free port is suggested', () => {
    const add = [{ alias: 'datanode4', role: 'datanode' as const, host: '10.0.0.80', port: 8804 }];
    const found = (claims: Claims) => changeFindings(spec, { hosts: [], add, remove: [] }, { claims });
    expect(found(neighbour('10.0.0.81', 8804))).toEqual([]);
    expect(found(neighbour('10.0.0.80', 8804))).toMatchObject([
      {
        rule: 'V-TOP-22',
        severity: 'error',
        message: { en: 'The cluster prod already uses 10.0.0.80:8804' },
        remedy: { en: 'Choose another port, such as 8814.' },
      },
    ]);
  });
});
