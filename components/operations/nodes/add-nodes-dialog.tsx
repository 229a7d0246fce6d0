'use client';

import { useState } from 'react';
import { roleWords } from '@/components/monitoring/picture/role-words';
import { CheckboxField, Options, SelectField, TextField } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { WordOptions } from '@/components/ui/word-options';
import { useT } from '@/lib/core/i18n/client';
import { changedSpec, type NewNode, type NodeChange } from '@/lib/core/topology/change-nodes';
import { suggestNodes } from '@/lib/core/topology/change-nodes-defaults';
import { changeFindings, forbidsPart } from '@/lib/core/topology/change-nodes-findings';
import { type SizedNode, withSizedNodes } from '@/lib/core/topology/change-nodes-memory';
import { isWorker } from '@/lib/core/topology/nodes';
import type { Role } from '@/lib/core/topology/spec';
import type { SetupView } from '@/lib/operations/nodes/schemas';
import { NodeChangeDialog, type NodeChangeProps } from './node-change-dialog';
import { NodeRows } from './node-rows';

const roles: Role[] = ['datanode', 'computenode', 'agent', 'controller'];
const MAX_EACH = 20;

interface Choice {
  role: Role;
  hosts: string[];
  each: number;
  computeGroup: string;
  zone: string;
}

function suggested(view: SetupView, nodeChange: NodeChange, choice: Choice): NewNode[] {
  // Do not reuse the number of a node that the same change removes.
  const spec = { ...changedSpec(view.spec, nodeChange), nodes: [...view.spec.nodes, ...nodeChange.add] };
  const { role, hosts, each, computeGroup, zone } = choice;
  const more = { ...(role === 'computenode' && computeGroup && { computeGroup }), ...(zone && { zone }) };
  return suggestNodes(spec, { role, hosts, each, ...more }, view.claims);
}

/** Adds nodes on the cluster's existing hosts to the pending change. */
export default function AddNodesDialog({ view, nodeChange, onClose, onChange }: NodeChangeProps) {
  const t = useT();
  const hosts = [...view.spec.hosts, ...nodeChange.hosts];
  const [choice, setChoice] = useState<Choice>(() => ({
    role: 'datanode',
    hosts: hosts[0] ? [hosts[0].address] : [],
    each: 1,
    computeGroup: '',
    zone: view.spec.nodes.find((node) => node.zone)?.zone ?? '',
  }));
  const [nodes, setNodes] = useState<SizedNode[]>(() => suggested(view, nodeChange, choice));
  const choose = (change: Partial<Choice>) => {
    const next = { ...choice, ...change };
    setChoice(next);
    setNodes(suggested(view, nodeChange, next));
  };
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
      findings={findings}
      why={why}
      onClose={onClose}
      onAdd={() => onChange(requested)}
    >
      <div className="flex flex-wrap gap-4">
        <SelectField
          label={t({ en: 'Role', zh: '类型' })}
          className="w-44"
          value={choice.role}
          onChange={(e) => choose({ role: e.target.value as Role })}
        >
          <WordOptions words={roleWords} of={roles} />
        </SelectField>
        <TextField
          label={t({ en: 'Nodes per host', zh: '每台主机的数量' })}
          className="w-48"
          type="number"
          min={1}
          max={MAX_EACH}
          value={choice.each}
          onChange={(e) =>
            choose({ each: Math.min(MAX_EACH, Math.max(1, Math.trunc(Number(e.target.value)) || 1)) })
          }
        />
        {choice.role === 'computenode' ? (
          <TextField
            label={t({ en: 'Compute group (optional)', zh: '计算组（可选）' })}
            className="w-52"
            field="computeGroup"
            value={choice.computeGroup}
            onChange={(e) => choose({ computeGroup: e.target.value.trim() })}
          />
        ) : null}
        {withZone ? (
          <SelectField
            label={t({ en: 'Zone', zh: '区域' })}
            className="w-40"
            value={choice.zone}
            onChange={(e) => choose({ zone: e.target.value })}
          >
            <Options of={zones} />
          </SelectField>
        ) : null}
      </div>
      <fieldset className="flex flex-wrap gap-x-5 gap-y-1">
        <legend className="mb-1 font-medium">{t({ en: 'Hosts', zh: '主机' })}</legend>
        {hosts.map((host) => (
          <CheckboxField
            key={host.address}
            checked={choice.hosts.includes(host.address)}
            onChange={() => choose({ hosts: toggled(choice.hosts, host.address) })}
          >
            {host.name} <span className="font-mono text-sm text-muted">{host.address}</span>
          </CheckboxField>
        ))}
      </fieldset>
      <NodeRows clusterId={view.clusterId} nodes={nodes} sizing={sizing} onChange={setNodes} />
    </NodeChangeDialog>
  );
}
