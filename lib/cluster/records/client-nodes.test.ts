import { expect, test } from 'vitest';
import { connectionSnippets } from '@/lib/core/clients/snippets';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { clientNodes } from './client-nodes';

const hosts = [0, 1, 2].map((at) => ({ name: `P${at + 1}`, address: `10.0.0.8${at}` }));
const cluster = (more: Partial<ClusterSpec> = {}): ClusterSpec => ({ ...defaultHaSpec(hosts), ...more });
const addresses = (spec: ClusterSpec): string[] => clientNodes(spec).map(({ address }) => address);
const named = (value: string, qualifier = 'datanode1'): ClusterSpec =>
  cluster({ nodeSettings: [{ qualifier, name: 'publicName', value }] });

test('clients get the data nodes, then the compute nodes, and nothing else', () => {
  expect(addresses(cluster())).toEqual(
    [8802, 8803].flatMap((port) => hosts.map((h) => `${h.address}:${port}`)),
  );
});

test('publicName counts from a scoped line, an agent’s file or the host, which outranks a general line', () => {
  expect(addresses(named('<ALIAS>.example', 'data%')).slice(2, 4)).toEqual([
    'datanode3.example:8802',
    '10.0.0.80:8803',
  ]);
  expect(addresses(cluster({ agentSettings: { PublicName: 'agent.example' } }))[0]).toBe(
    'agent.example:8802',
  );
  const spec = {
    ...named('all.example', '%'),
    hosts: hosts.map((h) => ({ ...h, publicName: `${h.name}.example` })),
  };
  expect(addresses(spec)[1]).toBe('P2.example:8802');
});

test('the first usable public name is the address, and the others follow', () => {
  expect(clientNodes(named('127.0.0.1;"x");a.example; 1.2.3.4'))[0]).toMatchObject({
    address: 'a.example:8802',
    otherAddresses: ['1.2.3.4:8802', '10.0.0.80:8802'],
  });
});

test('only JavaScript gets an IPv6 name, because the other clients split a site at its first colon', () => {
  const code = connectionSnippets(clientNodes(named('2001:db8::1')));
  expect(code.javascript).toContain('"ws://[2001:db8::1]:8802"');
  expect(code.java).toContain('connect("10.0.0.80", 8802,');
  expect(code.java).not.toContain('db8');
});

test('four clients fail over between the nodes that use the same transport', () => {
  const spec = cluster({ nodeSettings: [{ qualifier: 'data%', name: 'enableHTTPS', value: 'true' }] });
  const { python, java, cpp, csharp, javascript } = connectionSnippets(clientNodes(spec));
  const sites = '"10.0.0.80:8802", "10.0.0.81:8802", "10.0.0.82:8802"';
  expect(python).toContain(`sites = [${sites}]`);
  expect(python).toContain('highAvailabilitySites=sites');
  expect(python).toContain('enableSSL=True');
  for (const code of [java, cpp, csharp]) expect(code).toContain(`sites = {${sites}};`);
  for (const code of [java, csharp]) expect(code).toContain('new DBConnection(false, true)');
  expect(cpp).toContain('conn(true)');
  expect(javascript).toContain('"wss://10.0.0.80:8802"');
});

test('a standalone server has no failover, and no program has an account or anything to mask', () => {
  const nodes = clientNodes(standaloneSpec({ name: 'P1', address: '10.0.0.9', publicName: 'one.example' }));
  const programs = Object.values(connectionSnippets(nodes));
  expect(programs).toHaveLength(5);
  for (const code of programs) {
    expect(code).toMatch(
      /one\.example(:|", )8848.*DOLPHINDB_PASSWORD|DOLPHINDB_PASSWORD.*one\.example:8848/s,
    );
    expect(code).not.toMatch(/sites|admin|123456/i);
    expect(hideSecrets(code)).toBe(code);
  }
});

test('a program signs in once before it fails over, because its client would retry without end', () => {
  const { python, java, cpp, csharp } = connectionSnippets(clientNodes(cluster()));
  for (const code of [python, java, cpp, csharp]) {
    expect(code).toMatch(
      /probe\.connect\(.*(probe\.login\(.*probe|user\.connect\(.*user)\.close\(.*Cannot connect.*(highAvailability=True|true, sites)/s,
    );
    expect(code).not.toMatch(/probe\.connect\(.*DOLPHINDB/);
    expect(hideSecrets(code)).toBe(code);
  }
});

test('nodes in a compute group are listed, but the programs use them only if there are no others', () => {
  const grouped = cluster().nodes.map((node) => (node.port === 8803 ? { ...node, computeGroup: 'g' } : node));
  const nodes = clientNodes(cluster({ nodes: grouped }));
  expect(nodes).toHaveLength(6);
  expect(connectionSnippets(nodes)).toEqual(connectionSnippets(nodes.slice(0, 3)));
  expect(connectionSnippets(nodes.slice(3)).python).toContain('"10.0.0.82:8803"');
});
