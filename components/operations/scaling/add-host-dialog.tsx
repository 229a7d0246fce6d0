'use client';

import { NumberField, type TypedNumber } from '@/components/form/number-field';
import { useFields } from '@/components/form/use-fields';
import { NewHostButton } from '@/components/inventory/hosts/new-host';
import { CheckboxField, Options, SelectField, TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { NewNode, NodeChange } from '@/lib/core/topology/change-nodes';
import { nextHostName, suggestHostNodes } from '@/lib/core/topology/change-nodes-defaults';
import { changeFindings, forbidsPart } from '@/lib/core/topology/change-nodes-findings';
import { type SizedNode, withSizedNodes } from '@/lib/core/topology/change-nodes-memory';
import type { HostSpec } from '@/lib/core/topology/spec';
import type { SetupView } from '@/lib/operations/scaling/schemas';
import { countProblem } from './field-problems';
import { NoHostsNotice } from './no-hosts-notice';
import { NodeChangeDialog, type NodeChangeProps } from './node-change-dialog';
import { besideRows, NodeRows } from './node-rows';

interface Choice {
  address: string;
  datanode: TypedNumber;
  computenode: TypedNumber;
  controller: boolean;
  zone: string;
  publicName: string;
}

const MAX_EACH = 20;
const counted = [
  ['datanode', { en: 'Data nodes', zh: '数据节点' }],
  ['computenode', { en: 'Compute nodes', zh: '计算节点' }],
] as const;

const withController = {
  en: 'Also add a controller on this host. Adding a controller stops the whole cluster. The number of controllers must be odd, so add controllers in pairs: one here and one on another host, in the same change',
  zh: '同时在该主机上添加控制节点。添加控制节点会停止整个集群；控制节点数须为奇数，因此请在本次变更中为另一台主机也添加一个',
};

function suggested(view: SetupView, { add }: NodeChange, choice: Choice): NewNode[] {
  if (!choice.address || counted.some(([role]) => countProblem(choice[role], 0, MAX_EACH))) return [];
  const { datanode, computenode, controller, zone } = choice as Choice &
    Record<'datanode' | 'computenode', number>;
  const counts = { datanode, computenode, controller: controller ? 1 : 0, ...(zone && { zone }) };
  return suggestHostNodes(
    { ...view.spec, nodes: [...view.spec.nodes, ...add] },
    choice.address,
    counts,
    view.claims,
  );
}

/** Adds an inventory host, with its agent and nodes, to the pending change. */
export default function AddHostDialog({ view, nodeChange, onClose, onChange }: NodeChangeProps) {
  const t = useT();
  const free = view.candidates.filter(
    ({ address }) => !nodeChange.hosts.some((host) => host.address === address),
  );
  const zones = [...new Set(view.spec.nodes.flatMap((node) => node.zone ?? []))];
  const first: Choice = {
    address: free.find((host) => !host.problem)?.address ?? '',
    datanode: 1,
    computenode: 0,
    controller: false,
    zone: zones[0] ?? '',
    publicName: '',
  };
  const form = useFields<Choice & { nodes: SizedNode[] }>({
    ...first,
    nodes: suggested(view, nodeChange, first),
  });
  const { nodes, ...choice } = form.values;
  const choose = (change: Partial<Choice>) =>
    form.set({ ...change, nodes: suggested(view, nodeChange, { ...choice, ...change }) });
  const host: HostSpec = {
    name: nextHostName({ hosts: [...view.spec.hosts, ...nodeChange.hosts] }),
    address: choice.address,
    ...(choice.publicName && { publicName: choice.publicName }),
  };
  const sizing = withSizedNodes(
    view.spec,
    { ...nodeChange, hosts: [...nodeChange.hosts, host] },
    nodes,
    view.memory,
  );
  const findings = choice.address ? changeFindings(view.spec, sizing.nodeChange, view) : [];
  const blocking = forbidsPart(findings) || sizing.memory.some(({ problem }) => problem);
  const isReady = free.some(({ address, problem }) => address === choice.address && !problem);
  const why = (!isReady || nodes.length === 0 || blocking) && {
    en: 'Choose a host and the nodes to add, and fix any errors.',
    zh: '请选择主机和节点，并修正错误。',
  };
  return (
    <NodeChangeDialog
      title={{ en: 'Add a host', zh: '添加主机' }}
      form={form}
      findings={besideRows(findings, nodes)}
      why={why}
      onClose={onClose}
      onAdd={() => onChange(sizing.nodeChange)}
    >
      <NewHostButton onAdded={([{ address }]) => choose({ address })}>
        {free.length === 0 ? <NoHostsNotice /> : null}
      </NewHostButton>
      <div className="flex flex-wrap gap-4">
        <SelectField
          label={{ en: 'Host to add', zh: '要添加的主机' }}
          className="w-72"
          {...form.field('address')}
          onChange={(e) => choose({ address: e.target.value })}
        >
          <option value="">{t({ en: 'Choose…', zh: '请选择…' })}</option>
          {free.map((each) => (
            <option key={each.id} value={each.address} disabled={each.problem !== undefined}>
              {each.name === each.address ? each.address : `${each.name} (${each.address})`}
            </option>
          ))}
        </SelectField>
        {counted.map(([role, label]) => (
          <NumberField
            key={role}
            {...form.field(role)}
            label={label}
            className="w-36"
            error={countProblem(choice[role], 0, MAX_EACH)}
            onChange={(count) => choose({ [role]: count })}
          />
        ))}
        {zones.length > 0 ? (
          <SelectField
            label={{ en: 'Zone', zh: '区域' }}
            className="w-36"
            {...form.field('zone')}
            onChange={(e) => choose({ zone: e.target.value })}
          >
            <Options of={zones} />
          </SelectField>
        ) : null}
        <TextField
          label={{ en: 'publicName (optional)', zh: 'publicName（可选）' }}
          className="w-48"
          {...form.field('publicName')}
        />
      </div>
      {view.spec.ha ? (
        <CheckboxField
          {...form.box('controller')}
          onChange={(controller) => choose({ controller })}
          label={withController}
        />
      ) : null}
      <NodeRows
        clusterId={view.clusterId}
        nodes={nodes}
        sizing={sizing}
        findings={findings}
        field={form.field}
      />
      <Unready hosts={free} />
    </NodeChangeDialog>
  );
}

/** Says why hosts cannot be chosen. */
function Unready({ hosts }: { hosts: SetupView['candidates'] }) {
  const t = useT();
  const rows = hosts.flatMap(({ id, address, problem }) =>
    problem ? (
      <li key={id}>
        <span className="font-mono">{address}</span>: {t(problem)}
      </li>
    ) : (
      []
    ),
  );
  return rows.length > 0 ? <ul className="text-sm text-muted">{rows}</ul> : null;
}
