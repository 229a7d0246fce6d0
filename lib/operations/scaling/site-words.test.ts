import { expect, test } from 'vitest';
import { completedSites } from '@/lib/core/topology/change-sites';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { auditedChange, sitesList, sitesSummary, sitesTitle } from './site-words';

const spec = defaultHaSpec([1, 2, 3].map((n) => ({ name: `P${n}`, address: `10.0.0.${n}` })));
const datanode2 = spec.nodes.find(({ alias }) => alias === 'datanode2');
const change = completedSites(spec, {
  hosts: [],
  add: [{ ...datanode2, port: 8812 }],
  remove: ['datanode2'],
  addresses: [{ host: '10.0.0.1', address: '10.0.0.9' }],
});

test('a change of an address and a port names both', () => {
  expect(sitesTitle('prod', spec, change, false).en).toBe(
    'Change addresses and ports of prod: 10.0.0.1 → 10.0.0.9, datanode2 8802 → 8812',
  );
  expect(sitesSummary(spec, change, [{ hostId: 'h1', from: '10.0.0.1', to: '10.0.0.9' }]).en).toBe(
    'Address for nodes: 10.0.0.1 → 10.0.0.9. SSH address: 10.0.0.1 → 10.0.0.9. Port: datanode2 8802 → 8812.',
  );
  const { added, removed, sites } = auditedChange(spec, change);
  expect([added, removed, sites?.length]).toEqual([[], [], change.add.length]);
  expect(sites).toContain('datanode2 10.0.0.2:8802 → 10.0.0.2:8812');
  expect(sites).toContain('datanode1 10.0.0.1:8802 → 10.0.0.9:8802');
});

test('only the title shortens a long list', () => {
  const add = spec.nodes.map((node) => ({ ...node, port: node.port + 100 }));
  const all = completedSites(spec, { hosts: [], add, remove: add.map(({ alias }) => alias) });
  expect(sitesTitle('prod', spec, all, false).en).toMatch(/…$/);
  expect(sitesList(spec, all)).toHaveLength(add.length);
  expect(sitesSummary(spec, all, []).en.match(/→/g)).toHaveLength(add.length);
});

test('a node that moves is neither added nor removed', () => {
  const add = [
    { ...datanode2, host: '10.0.0.4' },
    { alias: 'agent4', role: 'agent', host: '10.0.0.4', port: 8801 },
  ];
  expect(auditedChange(spec, { hosts: [], add, remove: ['datanode2', 'datanode3'] })).toEqual({
    added: ['agent4'],
    removed: ['datanode3'],
    sites: ['datanode2 10.0.0.2:8802 → 10.0.0.4:8802'],
  });
});
