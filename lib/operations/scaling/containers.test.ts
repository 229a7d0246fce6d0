import { expect, test } from 'vitest';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { suggestHostNodes, suggestNode } from '@/lib/core/topology/change-nodes-defaults';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { withHighAvailability } from '@/lib/core/topology/high-availability';
import { allActions } from '@/lib/registry/actions';
import { planSteps } from '@/lib/runs/plan-schema';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { inContainers, knownCluster } from '@/lib/testing/operations/known';

const [, second, third] = hosts(3);
const spec = defaultHaSpec(hosts(3), { ha: false });
const known = inContainers(knownCluster(spec, hosts(4)));
const decided = (nodeChange: Partial<NodeChange>, of = known) => {
  const { findings, plan } = decideNodes(of, nodeChange);
  const steps = planSteps(plan);
  for (const { action, args } of steps)
    expect(allActions.find(({ name }) => name === action)?.args.parse(args), action).toBeDefined();
  return { rules: findings.map(({ rule }) => rule), steps };
};

test('a new host gets the image and its own Compose project', () => {
  const nodes = suggestHostNodes(spec, '10.0.0.83', { controller: 0, datanode: 1, computenode: 0 });
  const { steps } = decided({ hosts: [{ name: 'P4', address: '10.0.0.83' }], add: nodes });
  const there = steps.filter(({ host }) => host === '10.0.0.83').map(({ action }) => action);
  expect(there).toEqual(expect.arrayContaining(['check-engine', 'pull-image', 'write-project', 'add-agent']));
  expect(there).not.toContain('unpack-package');
});

test('adding a node on an existing host needs no Compose change', () => {
  const add = [suggestNode(spec, 'datanode', '10.0.0.80')];
  expect(decided({ add }).steps.map(({ action }) => action)).not.toContain('write-project');
});

test('a controller added to an agent’s host gets a service in the same Compose project', () => {
  const { steps } = decided(withHighAvailability(spec, [second!, third!]));
  const written = steps.filter(({ action }) => action === 'write-project');
  expect(written.map(({ host }) => host)).toEqual(['10.0.0.81', '10.0.0.82']);
  expect(JSON.stringify(written[0]?.args)).toContain('controller.cfg');
  expect(steps.map(({ action }) => action)).not.toContain('disable-unit');
});

test('a zip package cannot be used to add a host to a container cluster', () => {
  const { image: _, ...zip } = known.package;
  const nodes = suggestHostNodes(spec, '10.0.0.83', { controller: 0, datanode: 1, computenode: 0 });
  const nodeChange = { hosts: [{ name: 'P4', address: '10.0.0.83' }], add: nodes };
  const { findings } = decideNodes({ ...known, package: zip }, nodeChange);
  expect(findings.map(({ rule }) => rule)).toContain('SETUP-NO-PACKAGE');
});
