import { describe, expect, it } from 'vitest';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { suggestHostNodes, suggestNode } from '@/lib/core/topology/change-nodes-defaults';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { parsePlan, planSteps } from '@/lib/runs/plan-schema';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { knownCluster } from '@/lib/testing/operations/known';

const ha = defaultHaSpec(hosts(3));
const deployed = knownCluster(ha, hosts(6));
/** The deployed cluster with a different topology. */
const like = (spec: ClusterSpec) => ({ ...deployed, cluster: { ...deployed.cluster, spec } });

/** Five hosts, two of which are removed with all their nodes. */
const five = like(defaultHaSpec(hosts(5), { controllers: 5 }));
const shrinking = {
  remove: ['4', '5'].flatMap((n) => [`controller${n}`, `agent${n}`, `datanode${n}`, `computenode${n}`]),
};

type More = Parameters<typeof decideNodes>[2];
const planOf = (nodeChange: Partial<NodeChange>, more?: More, known = deployed) =>
  parsePlan(decideNodes(known, nodeChange, more).plan);
const stagesOf = (nodeChange: Partial<NodeChange>, more?: More, known = deployed) =>
  planOf(nodeChange, more, known).stages.map(({ key }) => key);
const stepsOf = (nodeChange: Partial<NodeChange>, more?: More, known = deployed) =>
  planSteps(planOf(nodeChange, more, known));

const backedUp = [
  'stop-nodes',
  'stop-agents',
  'stop-controllers',
  'still',
  'backup',
  'record-backup',
  'controllers',
  'leader',
].map((key) => `before-${key}`);

const newHost = {
  hosts: [{ name: 'P4', address: '10.0.0.83' }],
  add: suggestHostNodes(ha, '10.0.0.83', { controller: 0, datanode: 1, computenode: 0 }),
};

describe('a node change', () => {
  it('adds nodes on existing hosts through the leader alone, and records them before starting them', () => {
    const nodeChange = {
      add: [suggestNode(ha, 'datanode', '10.0.0.80'), suggestNode(ha, 'computenode', '10.0.0.81')],
    };
    expect(stagesOf(nodeChange)).toEqual(['arrive', 'record', 'nodes', 'nodes-ready']);
    expect(stagesOf(nodeChange, { input: { start: false } })).toEqual(['arrive', 'record']);
    const [add] = stepsOf(nodeChange);
    expect(add?.args.nodes).toMatchObject([
      { alias: 'datanode4', row: '10.0.0.80:8804:datanode4,datanode' },
      { alias: 'computenode4', row: '10.0.0.81:8804:computenode4,computenode' },
    ]);
  });

  it('checks cold chunks between the move of the replicas and the stop, only with cold volumes', () => {
    const cold = { name: 'coldVolumes', value: 'file://cold/<ALIAS>' };
    const tiered = like({ ...ha, nodeSettings: [...ha.nodeSettings, cold] });
    const removal = { remove: ['datanode3'] };
    expect(stagesOf(removal, undefined, tiered).slice(0, 2)).toEqual([
      'leave-replicas',
      'leave-check-cold-chunks',
    ]);
    expect(stagesOf(removal)).not.toContain('leave-check-cold-chunks');
  });

  it('copies the package, licence and agent.cfg only to the new host', () => {
    expect(stagesOf(newHost)).toEqual([
      'check',
      'distribute',
      'unpack',
      'licence',
      'configure',
      'agents',
      'arrive',
      'record',
      'nodes',
      'nodes-ready',
    ]);
    const steps = stepsOf(newHost);
    expect(new Set(steps.flatMap(({ host }) => host ?? []))).toEqual(new Set(['10.0.0.83']));
    const written = steps.find(({ action }) => action === 'write-config')?.args.files as { name: string }[];
    expect(written.map(({ name }) => name)).toEqual(['agent.cfg']);
  });

  it('rejects a new host when the cluster has no package', () => {
    const { findings, plan } = decideNodes({ ...deployed, package: undefined }, newHost);
    expect(findings.map(({ rule }) => rule)).toEqual(['SETUP-NO-PACKAGE']);
    expect(plan.stages).toEqual([]);
  });

  it('stops a compute node before removing it from the leader’s node list', () => {
    expect(stagesOf({ remove: ['computenode1'] })).toEqual(['leave-stop-nodes', 'leave-list', 'record']);
  });

  it('removes a host’s nodes and then its agent, and does a rolling restart of the controllers on request', () => {
    const bigger = like(defaultHaSpec(hosts(4)));
    const nodeChange = { remove: ['agent4', 'datanode4', 'computenode4'] };
    const more: More = { input: { restart: 'rolling' }, facts: { leader: 'controller2' } };
    const { stages } = planOf(nodeChange, more, bigger);
    expect(stages.map(({ key }) => key)).toEqual([
      'leave-replicas',
      'leave-stop-nodes',
      'leave-stop-agents',
      'leave-list',
      'leave-retire',
      'record',
      'replicas',
      'rolling-controllers',
    ]);
    expect(stages[5]?.steps[0]?.args.restart).toEqual(['controller1', 'controller2', 'controller3']);
    const order = stages[7]?.steps.map(({ key }) => key.split('@')[1]);
    expect(order?.at(-1)).toBe('controller2');
  });

  it('saves the node list, stops the cluster and then replaces the config files when adding controllers', () => {
    const nodeChange = {
      hosts: hosts(5).slice(3),
      add: [
        { alias: 'controller4', role: 'controller' as const, host: '10.0.0.83', port: 8800 },
        { alias: 'controller5', role: 'controller' as const, host: '10.0.0.84', port: 8800 },
      ],
    };
    expect(stagesOf(nodeChange)).toEqual([
      'check',
      'distribute',
      'unpack',
      'licence',
      'configure',
      'note-contents',
      ...backedUp,
      'save',
      'stop-nodes',
      'stop-agents',
      'stop-controllers',
      'files',
      'controllers',
      'leader',
      'agents',
      'agents-online',
      'record',
      'nodes',
      'nodes-ready',
      'compare-contents',
    ]);
    const steps = stepsOf(nodeChange);
    const replaced = steps.filter(({ action }) => action === 'replace-files');
    expect(replaced.map(({ host }) => host)).toEqual(['10.0.0.80', '10.0.0.81', '10.0.0.82']);
    const files = replaced[0]?.args.files as { name: string; content: string }[];
    expect(files.map(({ name }) => name).sort()).toEqual(['agent.cfg', 'cluster.nodes']);
    expect(files.every(({ content }) => content.includes('10.0.0.84:8800:controller5'))).toBe(true);
    expect(steps.filter(({ key }) => key.startsWith('stop-controller'))).toHaveLength(3);
    expect(steps.filter(({ key }) => key.startsWith('start-controller'))).toHaveLength(5);
  });

  it('safely removes a controller host’s other nodes before stopping the rest of the cluster', () => {
    const plan = planOf(shrinking, {}, five);
    expect(plan.stages.map(({ key }) => key).slice(0, 10 + backedUp.length)).toEqual([
      'leave-replicas',
      'leave-stop-nodes',
      'leave-stop-agents',
      'leave-list',
      'leave-retire',
      'note-contents',
      ...backedUp,
      'save',
      'stop-nodes',
      'stop-agents',
      'stop-controllers',
    ]);
    expect(planSteps(plan).filter(({ key }) => key.startsWith('start-controller'))).toHaveLength(3);
  });

  it('runs no steps on a permanently dead host, removes its nodes from the node list and records it as gone', () => {
    const gone = ['10.0.0.82'];
    const nodeChange = { remove: ['agent3', 'datanode3', 'computenode3'] };
    const more = { facts: { silent: gone } };
    expect(stagesOf(nodeChange, more)).toEqual(['require-unseen', 'leave-list', 'record', 'replicas']);
    const steps = stepsOf(nodeChange, more);
    expect(steps.some(({ host }) => host === '10.0.0.82')).toBe(false);
    const list = steps[1]?.args as { nodes: { alias: string }[] };
    expect(list.nodes.map(({ alias }) => alias).sort()).toEqual(['agent3', 'computenode3', 'datanode3']);
    expect(steps.find(({ action }) => action === 'record-setup')?.args).toMatchObject({ gone });
  });

  it('stops only the remaining hosts’ nodes when removing a dead host that has a controller', () => {
    const steps = stepsOf(shrinking, { facts: { silent: ['10.0.0.84'] } }, five);
    expect(steps.some(({ host }) => host === '10.0.0.84')).toBe(false);
    expect(steps.filter(({ key }) => key.startsWith('stop-controller'))).toHaveLength(4);
    expect(JSON.stringify(steps.filter(({ action }) => action === 'stop-nodes'))).not.toContain('datanode5');
  });

  it('keeps replicas within a zone that has its own replication factor', () => {
    const four = defaultHaSpec(hosts(4));
    const nodes = four.nodes.map((node) =>
      node.role.endsWith('node') ? { ...node, zone: node.host < '10.0.0.82' ? 'a' : 'b' } : node,
    );
    const controllerSettings = { 'a.dfsReplicationFactor': '2', 'b.dfsReplicationFactor': '1' };
    const [moves] = planOf(
      { remove: ['datanode4'] },
      {},
      like({ ...four, nodes, controllerSettings }),
    ).stages;
    expect(moves?.steps.map(({ args }) => args)).toMatchObject([
      { from: [], placement: { copies: 2 } },
      { from: ['datanode4'], placement: { copies: 1, groups: [[{ alias: 'datanode3' }]] } },
    ]);
  });

  it('names the revision that it reverts to in the plan title and the record', () => {
    const plan = planOf({ remove: ['computenode1'] }, { input: { revertOf: 7 } });
    expect(plan.title.en).toBe(
      'Revert the node list of cluster demo to configuration revision 7: remove computenode1',
    );
    const record = planSteps(plan).find(({ action }) => action === 'record-setup');
    expect(record?.args).toMatchObject({ revertOf: 7, wish: { remove: ['computenode1'] } });
  });

  it('requires typing the cluster name before it stops the cluster or removes nodes', () => {
    const asked = (nodeChange: Partial<NodeChange>) =>
      decideNodes(deployed, nodeChange).findings.map(({ rule, accept }) => `${rule} ${accept}`);
    const controller = { alias: 'controller4', role: 'controller' as const, host: '10.0.0.80', port: 8810 };
    expect(asked({ remove: ['computenode1'] })).toEqual(['SETUP-CONFIRM word']);
    expect(asked({ add: [controller] })).toEqual(['SETUP-UNDOCUMENTED undefined', 'SETUP-CONFIRM word']);
    expect(asked(newHost)).toEqual([]);
  });

  it('returns the same plan for the same input', () => {
    expect(planOf(newHost)).toEqual(planOf(newHost));
  });
});
