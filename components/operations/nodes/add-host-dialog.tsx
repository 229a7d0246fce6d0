'use client';

import { useState } from 'react';
import { NewHostButton } from '@/components/inventory/hosts/new-host';
import { CheckboxField, Options, SelectField, TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { NewNode } from '@/lib/core/topology/change-nodes';
import { nextHostName, suggestHostNodes } from '@/lib/core/topology/change-nodes-defaults';
import { changeFindings, forbidsPart } from '@/lib/core/topology/change-nodes-findings';
import { type SizedNode, withSizedNodes } from '@/lib/core/topology/change-nodes-memory';
import type { HostSpec } from '@/lib/core/topology/spec';
import type { SetupView } from '@/lib/operations/nodes/schemas';
import { NoHostsNotice } from './no-hosts-notice';
import { NodeChangeDialog, type NodeChangeProps } from './node-change-dialog';
import { NodeRows } from './node-rows';

interface Choice {
  address: string;
  datanode: number;
  computenode: number;
  controller: boolean;
  zone: string;
  publicName: string;
}

const whole = (text: string) => Math.min(20, Math.max(0, Math.trunc(Number(text)) || 0));

/** Adds an inventory host, with its agent and nodes, to the pending change. */
export default function AddHostDialog({ view, nodeChange, onClose, onChange }: NodeChangeProps) {
  const t = useT();
  const free = view.candidates.filter(
    ({ address }) => !nodeChange.hosts.some((host) => host.address === address),
  );
  const zones = [...new Set(view.spec.nodes.flatMap((node) => node.zone ?? []))];
  const suggest = (choice: Choice): NewNode[] => {
    if (!choice.address) return [];
    const spec = { ...view.spec, nodes: [...view.spec.nodes, ...nodeChange.add] };
    const { datanode, computenode, controller, zone } = choice;
    const counts = { datanode, computenode, controller: controller ? 1 : 0, ...(zone && { zone }) };
    return suggestHostNodes(spec, choice.address, counts, view.claims);
  };
  const [choice, setChoice] = useState<Choice>({
    address: free.find((host) => !host.problem)?.address ?? '',
    datanode: 1,
    computenode: 0,
    controller: false,
    zone: zones[0] ?? '',
    publicName: '',
  });
  const [nodes, setNodes] = useState<SizedNode[]>(() => suggest(choice));
  const choose = (change: Partial<Choice>) => {
    const next = { ...choice, ...change };
    setChoice(next);
    setNodes(suggest(next));
  };
  const name = nextHostName({ hosts: [...view.spec.hosts, ...nodeChange.hosts] });
  const host: HostSpec = {
    name,
    address: choice.address,
    ...(choice.publicName && { publicName: choice.publicName }),
  };
  const sizing = withSizedNodes(
    view.spec,
    { ...nodeChange, hosts: [...nodeChange.hosts, host] },
    nodes,
    view.memory,
  );
  const requested = sizing.nodeChange;
  const findings = choice.address ? changeFindings(view.spec, requested, view) : [];
  const blocking = forbidsPart(findings) || sizing.memory.some(({ problem }) => problem);
  const problems = free.filter((each) => each.problem);
  const isReady = free.some(({ address, problem }) => address === choice.address && !problem);
  const why = (!isReady || nodes.length === 0 || blocking) && {
    en: 'Choose a host and the nodes to add, and fix any errors.',
    zh: '请选择主机和节点，并修正错误。',
  };
  return (
    <NodeChangeDialog
      title={{ en: 'Add a host', zh: '添加主机' }}
      findings={findings}
      why={why}
      onClose={onClose}
      onAdd={() => onChange(requested)}
    >
      <NewHostButton onAdded={([{ address }]) => choose({ address })}>
        {free.length === 0 ? <NoHostsNotice /> : null}
      </NewHostButton>
      <HostFields view={view} free={free} zones={zones} choice={choice} choose={choose} />
      <NodeRows clusterId={view.clusterId} nodes={nodes} sizing={sizing} onChange={setNodes} />
      {problems.length > 0 ? (
        <ul className="text-sm text-muted">
          {problems.map((each) => (
            <li key={each.id}>
              <span className="font-mono">{each.address}</span>: {each.problem ? t(each.problem) : null}
            </li>
          ))}
        </ul>
      ) : null}
    </NodeChangeDialog>
  );
}

interface HostFieldsProps {
  view: SetupView;
  free: SetupView['candidates'];
  zones: string[];
  choice: Choice;
  choose: (change: Partial<Choice>) => void;
}

/** Fields for the host and the nodes to put on it. */
function HostFields({ view, free, zones, choice, choose }: HostFieldsProps) {
  const t = useT();
  return (
    <>
      <div className="flex flex-wrap gap-4">
        <SelectField
          label={t({ en: 'Host to add', zh: '要添加的主机' })}
          className="w-72"
          value={choice.address}
          onChange={(e) => choose({ address: e.target.value })}
        >
          <option value="">{t({ en: 'Choose…', zh: '请选择…' })}</option>
          {free.map((each) => (
            <option key={each.id} value={each.address} disabled={each.problem !== undefined}>
              {each.name === each.address ? each.address : `${each.name} (${each.address})`}
            </option>
          ))}
        </SelectField>
        <TextField
          label={t({ en: 'Data nodes', zh: '数据节点' })}
          className="w-36"
          type="number"
          min={0}
          max={20}
          value={choice.datanode}
          onChange={(e) => choose({ datanode: whole(e.target.value) })}
        />
        <TextField
          label={t({ en: 'Compute nodes', zh: '计算节点' })}
          className="w-36"
          type="number"
          min={0}
          max={20}
          value={choice.computenode}
          onChange={(e) => choose({ computenode: whole(e.target.value) })}
        />
        {zones.length > 0 ? (
          <SelectField
            label={t({ en: 'Zone', zh: '区域' })}
            className="w-36"
            value={choice.zone}
            onChange={(e) => choose({ zone: e.target.value })}
          >
            <Options of={zones} />
          </SelectField>
        ) : null}
        <TextField
          label={t({ en: 'publicName (optional)', zh: 'publicName（可选）' })}
          className="w-48"
          field="publicName"
          value={choice.publicName}
          onChange={(e) => choose({ publicName: e.target.value.trim() })}
        />
      </div>
      {view.spec.ha ? (
        <CheckboxField checked={choice.controller} onChange={(controller) => choose({ controller })}>
          {t({
            en: 'Also add a controller on this host. Adding a controller stops the whole cluster. The number of controllers must be odd, so add controllers in pairs: one here and one on another host, in the same change',
            zh: '同时在该主机上添加控制节点。添加控制节点会停止整个集群；控制节点数须为奇数，因此请在本次变更中为另一台主机也添加一个',
          })}
        </CheckboxField>
      ) : null}
    </>
  );
}
