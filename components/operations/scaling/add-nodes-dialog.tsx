'use client';

import { NumberField, type TypedNumber } from '@/components/form/number-field';
import { useFields } from '@/components/form/use-fields';
import { CheckboxField, FieldGroup, Options, SelectField, TextField } from '@/components/ui/field';
import { HostName } from '@/components/ui/host-names';
import { toggled } from '@/components/ui/toggled';
import { WordOptions } from '@/components/ui/word-options';
import { changedSpec, type NewNode, type NodeChange } from '@/lib/core/topology/change-nodes';
import { suggestNodes } from '@/lib/core/topology/change-nodes-defaults';
import { changeFindings, forbidsPart } from '@/lib/core/topology/change-nodes-findings';
import { type SizedNode, withSizedNodes } from '@/lib/core/topology/change-nodes-memory';
import { isWorker } from '@/lib/core/topology/nodes';
import { roleWords } from '@/lib/core/topology/role-words';
import type { Role } from '@/lib/core/topology/spec';
import type { SetupView } from '@/lib/operations/scaling/schemas';
import { countProblem } from './field-problems';
import { NodeChangeDialog, type NodeChangeProps } from './node-change-dialog';
import { besideRows, NodeRows } from './node-rows';

const roles: Role[] = ['datanode', 'computenode', 'agent', 'controller'];
const MAX_EACH = 20;

interface Choice {
  role: Role;
  hosts: string[];
  each: TypedNumber;
  computeGroup: string;
  zone: string;
}

function suggested(view: SetupView, nodeChange: NodeChange, choice: Choice): NewNode[] {
  // Do not reuse the number of a node that the same change removes.
  const spec = { ...changedSpec(view.spec, nodeChange), nodes: [...view.spec.nodes, ...nodeChange.add] };
  const { role, hosts, each, computeGroup, zone } = choice;
  if (countProblem(each, 1, MAX_EACH)) return [];
  const more = { ...(role === 'computenode' && computeGroup && { computeGroup }), ...(zone && { zone }) };
  return suggestNodes(spec, { role, hosts, each: each as number, ...more }, view.claims);
}

/** Adds nodes on the cluster's existing hosts to the pending change. */
export default function AddNodesDialog({ view, nodeChange, onClose, onChange }: NodeChangeProps) {
  const hosts = [...view.spec.hosts, ...nodeChange.hosts];
  const first: Choice = {
    role: 'datanode',
    hosts: hosts[0] ? [hosts[0].address] : [],
    each: 1,
    computeGroup: '',
    zone: view.spec.nodes.find((node) => node.zone)?.zone ?? '',
  };
  const form = useFields<Choice & { nodes: SizedNode[] }>({
    ...first,
    nodes: suggested(view, nodeChange, first),
  });
  const { nodes, ...choice } = form.values;
  const choose = (change: Partial<Choice>) =>
    form.set({ ...change, nodes: suggested(view, nodeChange, { ...choice, ...change }) });
  const zones = [...new Set(view.spec.nodes.flatMap((node) => node.zone ?? []))];
  const withZone = zones.length > 0 && isWorker(choice);
  const sizing = withSizedNodes(view.spec, nodeChange, nodes, view.memory);
  const requested = sizing.nodeChange;
  const findings = changeFindings(view.spec, requested, view);
  const why = (nodes.length === 0 ||
    forbidsPart(findings) ||
    sizing.memory.some(({ problem }) => problem)) && {
    en: 'To continue, add at least one node and fix any errors shown.',
    zh: '请添加节点并修正错误。',
  };
  return (
    <NodeChangeDialog
      title={{ en: 'Add nodes', zh: '添加节点' }}
      form={form}
      findings={besideRows(findings, nodes)}
      why={why}
      onClose={onClose}
      onAdd={() => onChange(requested)}
    >
      <div className="flex flex-wrap gap-4">
        <SelectField
          label={{ en: 'Role', zh: '类型' }}
          className="w-44"
          {...form.field('role')}
          onChange={(e) => choose({ role: e.target.value as Role })}
        >
          <WordOptions words={roleWords} of={roles} />
        </SelectField>
        <NumberField
          {...form.field('each')}
          label={{ en: 'Nodes per host', zh: '每台主机的数量' }}
          className="w-48"
          error={countProblem(choice.each, 1, MAX_EACH)}
          onChange={(each) => choose({ each })}
        />
        {choice.role === 'computenode' ? (
          <TextField
            label={{ en: 'Compute group (optional)', zh: '计算组（可选）' }}
            className="w-52"
            {...form.field('computeGroup')}
            onChange={(e) => choose({ computeGroup: e.target.value })}
          />
        ) : null}
        {withZone ? (
          <SelectField
            label={{ en: 'Zone', zh: '区域' }}
            className="w-40"
            {...form.field('zone')}
            onChange={(e) => choose({ zone: e.target.value })}
          >
            <Options of={zones} />
          </SelectField>
        ) : null}
      </div>
      <FieldGroup
        {...form.group('hosts')}
        label={{ en: 'Hosts', zh: '主机' }}
        className="flex flex-wrap gap-x-5 gap-y-1"
      >
        {hosts.map((host) => (
          <CheckboxField
            key={host.address}
            checked={choice.hosts.includes(host.address)}
            onChange={() => choose({ hosts: toggled(choice.hosts, host.address) })}
          >
            <HostName address={host.address} />
          </CheckboxField>
        ))}
      </FieldGroup>
      <NodeRows
        clusterId={view.clusterId}
        nodes={nodes}
        sizing={sizing}
        findings={findings}
        field={form.field}
      />
    </NodeChangeDialog>
  );
}
