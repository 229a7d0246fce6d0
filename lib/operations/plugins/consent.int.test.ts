// @needs hosts=0
import { expect, test } from 'vitest';
import type { Finding } from '@/lib/core/findings/finding';
import { loadsIn } from '@/lib/inventory/plugins/script-loads';
import { pluginNode } from '@/lib/testing/plugins';
import { scriptFindings } from './findings';
import { revertFindings } from './revert-findings';

const verdicts = (findings: Finding[]) =>
  findings
    .filter(({ severity }) => severity !== 'info')
    .map(({ rule, accept, severity }) => `${rule} ${accept ?? severity}`);

const target = { kind: 'module', name: 'ta', path: '/modules/ta.dos' };
const kept = { hostId: 'h1', address: 'h1', target, holds: 'new', wasAbsent: false, loads: [] };
const added = { ...kept, wasAbsent: true };

test.each([
  ['has a previous version', [], [kept], {}],
  ['was new', ['PLUGIN-REMOVED word'], [added], {}],
  [
    'was new and is preloaded',
    ['PLUGIN-STILL-NEEDED error', 'PLUGIN-REMOVED word'],
    [added],
    { preload: ['ta'] },
  ],
  [
    'one host did not save',
    ['PLUGIN-NOT-KEPT read'],
    [kept, { ...kept, hostId: 'h2', holds: 'unsaved' }],
    {},
  ],
  ['a node with an unreadable configuration uses', ['PLUGIN-OLD-CONFIG read'], [kept], { configProblem: {} }],
])('reverting a module that %s finds %j', (_, expected, all, node) => {
  expect(verdicts(revertFindings(all, [{ ...pluginNode(), ...node }]))).toEqual(expected);
});

test.each([
  ['feed', []],
  ['absent', ['PLUGIN-NOT-INSTALLED read']],
])('a start-up script that loads the plugin "%s" finds %j', (name, expected) => {
  const loads = loadsIn(`try { loadPlugin("${name}") } catch(ex) {}`);
  expect(verdicts(scriptFindings([{ node: pluginNode(), script: 'startup', loads }]))).toEqual(expected);
});
