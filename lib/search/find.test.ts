import { expect, test } from 'vitest';
import { type Access, fullAccess } from '@/lib/core/access/access';
import { find } from './find';
import type { Inventory, SearchedCluster } from './types';

const cluster = (id: string, name: string, role = 'datanode', nodes = 12): SearchedCluster => ({
  id,
  name,
  deployed: true,
  nodes: Array.from({ length: nodes }, (_, at) => ({
    alias: `${role}${nodes - at}`,
    role,
    host: '192.0.2.1',
    port: 8800 + at,
  })),
  databases: [{ path: 'dfs://ticks', tables: [`fills_${id}`] }],
});

const inventory: Inventory = {
  clusters: [
    cluster('a', 'equities'),
    cluster('b', 'bonds'),
    cluster('s', 'solo', 'single', 1),
    { ...cluster('d', 'planned'), deployed: false },
  ],
  hosts: [{ id: 'h', name: 'rack7', address: '192.0.2.1' }],
};

const links = (query: string, access: Access = fullAccess) =>
  find(query, inventory, access, 'b').hits.map(({ href }) => href);

test.each([
  ['EQUI', '/clusters/a'],
  ['logs', '/clusters/b/logs'],
  ['equities logs', '/clusters/a/logs'],
  ['查看日志', '/clusters/b/logs'],
  ['license', '/clusters/b/licence'],
  ['扩容', '/clusters/b/config/setup'],
  ['add a node', '/clusters/b/config/setup'],
  ['freeze', '/clusters/b/runs/change-control'],
  ['why was it slow?', '/clusters/b/work'],
  ['slow queries', '/clusters/b/work'],
  ['为什么慢', '/clusters/b/work'],
  ['钉钉', '/alerts/channels'],
  ['change password', '/settings/account'],
  ['192.0.2.1', '/hosts/h'],
  ['datanode1', '/clusters/b?node=datanode1'],
  ['ticks fills_a', '/clusters/a/data/table?database=dfs%3A%2F%2Fticks&name=fills_a'],
  ['maxMemSize', '/clusters/b/config/nodes?parameter=maxMemSize'],
  ['maxmem equities', '/clusters/a/config/nodes?parameter=maxMemSize'],
  ['solo maxMemSize', '/clusters/s/config/controller?parameter=maxMemSize'],
  ['dfsReplicationFactor', '/clusters/b/config/controller?parameter=dfsReplicationFactor'],
  ['restart', '/clusters/b?review=restart'],
  ['start datanode1', '/clusters/b?review=start&node=datanode1'],
  ['重启datanode1', '/clusters/b?review=restart&node=datanode1'],
  ['stop equities', '/clusters/a?review=stop'],
  ...['disk', 'retention', 'delete old data', 'free up space', '释放空间', '清理'].map((query) => [
    query,
    '/clusters/b/data',
  ]),
])('“%s” leads to %s first', (query, href) => {
  expect(links(query)[0]).toBe(href);
});

test.each(['equities', 'fills_a', 'restart', 'sql', 'ldap', 'deploy', 'acknowledge'])(
  'a viewer of one other cluster does not find “%s”',
  (query) => {
    expect(links(query)).not.toEqual([]);
    expect(links(query, { clusters: { b: 'viewer' } })).toEqual([]);
  },
);

test.each(['solo replicas', 'solo rolling', 'solo controller', 'planned logs', '.*', '(['])(
  '“%s” finds nothing',
  (query) => {
    expect(links(query)).toEqual([]);
  },
);

test('“disk” lists the Tables page', () => {
  const { hits } = find('disk', inventory, fullAccess, 'b');
  expect(hits.map(({ title }) => title.en)).toContain('Data › Tables');
});

test('a large fleet gives a short list, and counts the rest', () => {
  const clusters = Array.from({ length: 100 }, (_, at) => cluster(`c${at}`, `desk-${at}`, 'datanode', 100));
  const { hits, more } = find('datanode', { clusters, hosts: [] }, fullAccess);
  expect([hits.length, more]).toEqual([8, 9992]);
});
