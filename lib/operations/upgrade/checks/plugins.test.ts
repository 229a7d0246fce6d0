import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { PluginFile } from '@/lib/inventory/plugins/schemas';
import { planSteps } from '@/lib/runs/plan-schema';
import { hosts } from '@/lib/testing/hosts';
import { type NodeSetup, pluginNode } from '@/lib/testing/plugins';
import { planUpgrade } from '@/lib/testing/upgrade-plans';
import { UpgradeMethod } from '../schemas';
import { type PluginFacts, pluginChecks } from './plugins';

const to = { version: '2.00.12.1', variant: '', arch: 'x86_64', plugins: ['mysql'] };
const upload: PluginFile = {
  id: 'f',
  kind: 'plugin',
  name: 'feed',
  version: '2.00.12.7',
  arch: 'x86_64',
  fileName: 'feed.zip',
  sha256: 'a'.repeat(64),
  sizeBytes: 1,
  createdAt: '',
  createdBy: 'anna',
};
const preloaded = { preload: ['plugins::feed'] };
const shipped = { to: { ...to, plugins: ['feed'] } };
const downloaded = { to: { ...to, plugins: undefined } };
const BLOCKS = ['UPGRADE-PLUGIN-MISSING'];
const ASKS = ['UPGRADE-ASK-PLUGINS'];

const obstacles = (node: NodeSetup, more: Partial<PluginFacts>, isOnline = false): string[] =>
  pluginChecks({ to, nodes: [pluginNode(node)], uploads: [], ...more }, isOnline)
    .filter((each) => forbids(each) || each.accept)
    .map(({ rule }) => rule);

test.each<[string, NodeSetup, Partial<PluginFacts>, string[]]>([
  ['unused', {}, {}, []],
  ['preloaded', preloaded, {}, BLOCKS],
  ['loaded by a script', { loads: [{ name: 'feed', isGuarded: true }] }, {}, BLOCKS],
  ['uploaded', preloaded, { uploads: [upload] }, []],
  ['uploaded for another release', preloaded, { uploads: [{ ...upload, version: '2.00.13' }] }, BLOCKS],
  ['uploaded for another processor', preloaded, { uploads: [{ ...upload, arch: 'aarch64' }] }, BLOCKS],
  ['uploaded for another build', preloaded, { uploads: [{ ...upload, variant: 'JIT' }] }, BLOCKS],
  ['in the package', preloaded, shipped, []],
  ['in the package but read from elsewhere', { ...preloaded, pluginDir: '/srv/plugins' }, shipped, BLOCKS],
  ['without a version', { ...preloaded, plugin: { version: undefined } }, {}, ASKS],
  ['loaded in an unknown way', { loaded: [{ name: 'feed' }] }, {}, ASKS],
  ['on a node that does not respond', { loaded: undefined }, downloaded, ASKS],
  ['on an unreadable host', { files: undefined }, {}, ASKS],
])('a plugin that is %s', (_, node, more, rules) => {
  expect(obstacles(node, more)).toEqual(rules);
});

function actionsOf(method: UpgradeMethod, more: Partial<PluginFacts>): string[] {
  const all = hosts(3).map(({ address }) => ({ id: address, address }));
  const nodes = all.map(({ id }) => pluginNode({ ...preloaded, hostId: id }));
  const cluster = { id: 'c', name: 'demo', installDir: '/opt/dolphindb', spec: defaultHaSpec(hosts(3)) };
  const pkg = { id: 'p', fileName: 'p.zip', source: 'upload', sha256: upload.sha256, ...to } as const;
  const plan = planUpgrade(
    { cluster, hosts: all },
    { method, package: pkg, plugins: { to, nodes, uploads: [], ...more } },
  );
  return [...new Set(planSteps(plan).map(({ action }) => action))].filter((action) =>
    /plugin|^hold|^replace-programs|^run-upgrade|^release/.test(action),
  );
}

test.each(UpgradeMethod.options)(
  '%s sends plugins before the stop and installs them before the start',
  (method) => {
    expect(actionsOf(method, { uploads: [upload] })).toEqual([
      'stage-plugin-files',
      'hold-services',
      expect.stringMatching(/^replace|^run/),
      'place-plugin-files',
      'release-services',
    ]);
  },
);

test('a downloaded package is searched before the stop, and blocks if it arrives only afterwards', () => {
  expect(obstacles(preloaded, downloaded)).toEqual([]);
  expect(actionsOf('own', downloaded).slice(0, 2)).toEqual(['check-plugins', 'hold-services']);
  expect(obstacles(preloaded, downloaded, true)).toEqual(BLOCKS);
});
