// @needs hosts=0
import { expect, test } from 'vitest';
import { SCRIPTS } from '@/lib/cluster/plugins/view';
import type { Finding } from '@/lib/core/findings/finding';
import { outcome } from '@/lib/testing/outcome';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { installPlugin } from './install';
import { revertPlugin } from './revert';

withDatabase();

const script = (name: string) => ({ path: `/s/${name}.dos`, searched: [`/s/${name}.dos`], loads: [] });
const files = {
  arch: 'x86_64',
  installed: [],
  scripts: Object.fromEntries(SCRIPTS.map((name) => [name, script(name)])),
};
const nodeOf = (alias: string) => ({ ...nodeArgs(alias), server: '3.00.2', preload: [], files });
const plugin = { kind: 'plugin', name: 'mysql', fileName: 'mysql.zip', version: '3.00.2.1', arch: 'x86_64' };
const placed = { hostId: 'h1', address: 'h1', target: { path: '/s/startup.dos' } };
const loose = { name: 'MySQL', path: '/s/plugins', isLoose: true };

const verdicts = (findings: Finding[]) =>
  findings
    .filter(({ rule }) => rule !== 'PLUGIN-NO-RESTART')
    .map(({ rule, accept, severity }) => `${rule} ${accept ?? severity}`);

test.each([
  ['a plugin that fits', [], {}],
  ['a plugin on a host that cannot be read', ['PLUGIN-UNREADABLE error'], { node: { files: undefined } }],
  ['a plugin for another version', ['PLUGIN-VERSION error'], { file: { version: '2.00.14' } }],
  ['a plugin for another processor', ['PLUGIN-BUILD error'], { file: { arch: 'aarch64' } }],
  ['a plugin for another build', ['PLUGIN-BUILD error'], { file: { variant: 'JIT' } }],
  ['a plugin without a version', ['PLUGIN-NO-VERSION read'], { file: { version: undefined } }],
  [
    'a plugin that shares its directory',
    ['PLUGIN-NO-FOLDER error'],
    { node: { files: { ...files, installed: [loose] } } },
  ],
  ['a plugin on an unknown node', ['PLUGIN-NO-NODE error'], { aliases: ['gone'] }],
  ['a plugin in the place of a file', ['PLUGIN-PATH-TAKEN error'], { placement: { isBlocked: true } }],
  [
    'a module beside its other form',
    ['PLUGIN-MODULE-TWIN read'],
    { file: { kind: 'module' }, placement: { twin: '/s/a.dom' } },
  ],
  ['a module in GBK', ['PLUGIN-GBK read'], { file: { kind: 'module', isGbk: true } }],
  ['a script for all nodes', [], { file: { kind: 'script' } }],
  [
    'a script that another node reads too',
    ['PLUGIN-SCRIPT-SHARED read'],
    { file: { kind: 'script' }, aliases: ['d1'] },
  ],
])('installing %s finds %j', (_, expected, { file, node, placement, aliases }) => {
  const facts = {
    variant: '',
    file: { ...plugin, ...file },
    nodes: [{ ...nodeOf('d1'), ...node }, nodeOf('d2')],
    placements: [{ ...placed, ...placement }],
  };
  expect(verdicts(installPlugin.validate({ input: { aliases }, facts }))).toEqual(expected);
});

test.each([
  ['new', []],
  ['previous', ['PLUGIN-NOTHING-TO-REVERT error']],
  ['unsaved', ['PLUGIN-NOTHING-TO-REVERT error']],
])('reverting a path that holds the %s files finds %j', (holds, expected) => {
  const facts = { kept: [{ ...placed, holds, wasAbsent: false, loads: [] }], nodes: [nodeOf('d1')] };
  expect(verdicts(revertPlugin.validate({ facts }))).toEqual(expected);
});

test.each([
  ['an upload', installPlugin, 'PLUGIN-FILE-GONE'],
  ['an installation', revertPlugin, 'NOT-FOUND'],
])('the review of %s that does not exist is refused', async (_, operation, code) => {
  const id = await newCluster();
  const input = { clusterId: id, fileId: 'gone', installRunId: 'gone' };
  expect(await outcome(operation.gatherFacts({ id, installations: [] }, input))).toBe(code);
});
