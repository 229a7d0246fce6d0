'use client';

import type { ReactNode } from 'react';
import { NumberField } from '@/components/form/number-field';
import { useFields } from '@/components/form/use-fields';
import { SelectField, TextField } from '@/components/ui/field';
import { HostOptions } from '@/components/ui/host-names';
import type { Finding } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import { changeFindings, forbidsPart } from '@/lib/core/topology/change-nodes-findings';
import { addressAfter, completedSites } from '@/lib/core/topology/change-sites';
import { fieldOf, portProblem } from './field-problems';
import { NodeChangeDialog, type NodeChangeProps } from './node-change-dialog';

/** Asks for new ports and addresses, one host at a time. It opens on `first`, or the first selected node's host. */
export default function SitesDialog(
  props: NodeChangeProps & { selected: string[]; first?: string },
): ReactNode {
  const { view, nodeChange, selected, first, onClose, onChange } = props;
  const t = useT();
  const { spec } = view;
  const form = useFields({
    host:
      spec.nodes.find(({ alias }) => alias === selected[0])?.host ?? first ?? spec.hosts[0]?.address ?? '',
    nodes: spec.nodes.map((node) => ({
      ...node,
      port: nodeChange.add.find(({ alias }) => alias === node.alias)?.port ?? node.port,
    })),
    addresses: spec.hosts.map(({ address }) => ({
      host: address,
      address: addressAfter(nodeChange, address),
    })),
  });
  const { host, nodes } = form.values;
  // The field trims only when it is left, and the findings follow each keystroke.
  const addresses = form.values.addresses.map((each) => ({ ...each, address: each.address.trim() }));
  const add = nodes.filter((node) =>
    spec.nodes.some(({ alias, port }) => alias === node.alias && port !== node.port),
  );
  const requested = completedSites(spec, {
    hosts: [],
    add,
    remove: add.map(({ alias }) => alias),
    addresses,
  });
  const findings = changeFindings(spec, requested, view);
  const ofAddress = findings.find((each) => fieldOf(each) === 'address' && each.host === host);
  const isAtField = (each: Finding): boolean =>
    each === ofAddress ||
    (fieldOf(each) === 'port' && nodes.some((node) => node.host === host && node.alias === each.alias));
  const why =
    requested.add.length === 0
      ? { en: 'Enter a new port or address', zh: '请输入新的端口或地址' }
      : forbidsPart(findings) && { en: 'Fix the errors above first.', zh: '请先修正上述错误。' };
  return (
    <NodeChangeDialog
      title={{ en: 'Change ports or addresses', zh: '修改端口或地址' }}
      form={form}
      findings={findings.filter((each) => !isAtField(each))}
      why={why}
      onClose={onClose}
      onAdd={() => onChange(requested)}
    >
      <p>
        {t({
          en: 'The nodes keep their aliases and data. All nodes stop during the change.',
          zh: '节点的别名和数据保持不变。变更期间所有节点都会停止。',
        })}
      </p>
      <div className="grid gap-4 sm:grid-cols-2">
        <SelectField {...form.field('host')} label={{ en: 'Host', zh: '主机' }}>
          <HostOptions hosts={spec.hosts} />
        </SelectField>
        <TextField
          {...form.field(`addresses.${addresses.findIndex((each) => each.host === host)}.address`)}
          label={{ en: 'Address for nodes', zh: '节点地址' }}
          help={{
            en: 'The host must already have it. The old one may be gone. An SSH address that was the same changes too.',
            zh: '主机须已配置此地址，原地址可以已不存在。相同的 SSH 地址会一并修改。',
          }}
          error={ofAddress?.message}
        />
      </div>
      <div className="grid grid-cols-2 gap-4 sm:grid-cols-4">
        {nodes.map(({ alias, port, host: on }, at) =>
          on === host ? (
            <NumberField
              key={alias}
              {...form.field(`nodes.${at}.port`)}
              label={{ en: `Port of ${alias}`, zh: `${alias} 的端口` }}
              error={portProblem(findings, alias, port)}
            />
          ) : null,
        )}
      </div>
    </NodeChangeDialog>
  );
}
