'use client';

import { Plus, Trash2 } from 'lucide-react';
import { type ReactNode, useId, useRef } from 'react';
import { NumberInput } from '@/components/form/number-field';
import { Button } from '@/components/ui/button';
import { CheckboxField, FieldError, trimming } from '@/components/ui/field';
import { useHostName } from '@/components/ui/host-names';
import { IconButton } from '@/components/ui/icon-button';
import { Table, Td, Th } from '@/components/ui/table';
import { WordOptions } from '@/components/ui/word-options';
import { useT } from '@/lib/core/i18n/client';
import { numberText } from '@/lib/core/input/words';
import type { Text } from '@/lib/core/text';
import { suggestNodes } from '@/lib/core/topology/change-nodes-defaults';
import type { SpecProblem } from '@/lib/core/topology/check';
import type { Claims } from '@/lib/core/topology/claims';
import { renameNode } from '@/lib/core/topology/rename-node';
import { clusterRoles, roleWords } from '@/lib/core/topology/role-words';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { ClusterSpec, NodeSpec, Role } from '@/lib/core/topology/spec';

interface Props {
  spec: ClusterSpec;
  /** Ports and directories on the hosts that others already use. */
  claims: Claims;
  problems: SpecProblem[];
  onChange: (spec: ClusterSpec) => void;
}

/** Returns the attributes and the error of the control for a path of the spec. `words` replace the problem's own. */
type FieldAt = (path: string, words?: Text) => { ties: object; error: ReactNode };

const cell =
  'h-7 rounded border disabled:opacity-60 border-line-strong bg-panel px-1.5 font-mono text-sm aria-invalid:border-failed';

function freeAlias(spec: ClusterSpec, role: Role): string {
  const taken = new Set(spec.nodes.map((n) => n.alias));
  let i = 1;
  while (taken.has(`${role}${i}`)) i += 1;
  return `${role}${i}`;
}

function portClash(nodes: NodeSpec[], path: string): Text | undefined {
  const node = nodes[Number(/^nodes\.(\d+)\.port$/.exec(path)?.[1])];
  const other =
    node && nodes.find((each) => each !== node && each.host === node.host && each.port === node.port);
  return other && { en: `${other.alias} has this port too.`, zh: `${other.alias} 也使用该端口。` };
}

export function TopologyEditor({ spec, claims, problems, onChange }: Props) {
  const nameOf = useHostName();
  const t = useT();
  const id = useId();
  const fieldAt: FieldAt = (name, words) => {
    const own = problems.find(({ path }) => path === name);
    const problem = own ? (words ?? own.text) : portClash(spec.nodes, name);
    return {
      ties: { name, ...(problem && { 'aria-invalid': true, 'aria-describedby': id + name }) },
      error: <FieldError id={id + name} error={problem} />,
    };
  };
  const { controllers, scaling } = capabilitiesOf(spec);
  const setNode = (index: number, change: Partial<NodeSpec>) =>
    onChange({ ...spec, nodes: spec.nodes.map((n, i) => (i === index ? { ...n, ...change } : n)) });
  const typing = useRef<{ index: number; alias: string; linesOf: string }>(undefined);
  const rename = (index: number, before: string, alias: string) => {
    const last = typing.current;
    const linesOf = last?.index === index && last.alias === before ? last.linesOf : before;
    const renamed = renameNode({ spec, linesOf }, index, alias);
    typing.current = { index, alias, linesOf: renamed.linesOf };
    onChange(renamed.spec);
  };
  const remove = (index: number) => onChange({ ...spec, nodes: spec.nodes.filter((_, i) => i !== index) });
  const add = (role: Role) => {
    const counts = spec.hosts.map(
      (h) => spec.nodes.filter((n) => n.host === h.address && n.role === role).length,
    );
    const host = spec.hosts[counts.indexOf(Math.min(...counts))]?.address ?? '';
    const nodes = spec.nodes.filter((_, i) => !problems.some(({ path }) => path === `nodes.${i}.port`));
    const added = suggestNodes({ ...spec, nodes }, { role, hosts: [host], each: 1 }, claims);
    const alias = freeAlias(spec, role);
    onChange({ ...spec, nodes: [...spec.nodes, ...added.map((node) => ({ ...node, alias }))] });
  };
  return (
    <div className="flex flex-col gap-3 px-4 pb-4">
      <div className="flex flex-wrap items-center gap-x-6 gap-y-2">
        {controllers ? (
          <CheckboxField checked={spec.ha} onChange={(ha) => onChange({ ...spec, ha })}>
            {t({ en: 'High availability (dfsHAMode=Raft)', zh: '高可用（dfsHAMode=Raft）' })}
          </CheckboxField>
        ) : null}
        {spec.hosts.map(({ publicName = '', ...host }, i) => {
          const { ties, error } = fieldAt(`hosts.${i}.publicName`);
          const named = (name: string) =>
            spec.hosts.map((h, j) => (i === j ? { ...host, ...(name && { publicName: name }) } : h));
          return (
            <div key={host.address}>
              <label className="flex items-center gap-2 text-sm">
                {t({
                  en: `publicName of ${nameOf(host.address)}`,
                  zh: `${nameOf(host.address)} 的 publicName`,
                })}
                <input
                  {...ties}
                  {...trimming({ onChange: (e) => onChange({ ...spec, hosts: named(e.target.value) }) })}
                  className={`${cell} w-28`}
                  value={publicName}
                  placeholder={t({ en: 'optional', zh: '可选' })}
                />
              </label>
              {error}
            </div>
          );
        })}
      </div>
      <Table label={t({ en: 'Nodes', zh: '节点' })}>
        <thead>
          <tr>
            <Th>{t({ en: 'Alias', zh: '别名' })}</Th>
            <Th>{t({ en: 'Role', zh: '类型' })}</Th>
            <Th>{t({ en: 'Host', zh: '主机' })}</Th>
            <Th>{t({ en: 'Port', zh: '端口' })}</Th>
            <Th>
              <span className="sr-only">{t({ en: 'Remove', zh: '移除' })}</span>
            </Th>
          </tr>
        </thead>
        <tbody>
          {spec.nodes.map((node, i) => (
            <NodeRow
              // biome-ignore lint/suspicious/noArrayIndexKey: alias and port are what is being typed, the row is the only stable identity
              key={i}
              node={node}
              spec={spec}
              fieldAt={(name, words) => fieldAt(`nodes.${i}.${name}`, words)}
              onChange={(change) => setNode(i, change)}
              onRename={(alias) => rename(i, node.alias, alias)}
              onRemove={scaling ? () => remove(i) : undefined}
            />
          ))}
        </tbody>
      </Table>
      <div className="flex flex-wrap gap-2 empty:hidden">
        {(scaling ? clusterRoles : []).map((role) => (
          <Button key={role} small onClick={() => add(role)}>
            <Plus aria-hidden className="size-3.5" />
            {t(roleWords[role])}
          </Button>
        ))}
      </div>
    </div>
  );
}

interface NodeRowProps {
  node: NodeSpec;
  fieldAt: FieldAt;
  spec: ClusterSpec;
  onChange: (change: Partial<NodeSpec>) => void;
  onRename: (alias: string) => void;
  /** Absent if the layout's nodes are fixed. */
  onRemove: (() => void) | undefined;
}

function NodeRow({ node, spec, fieldAt, onChange, onRename, onRemove }: NodeRowProps) {
  const nameOf = useHostName();
  const t = useT();
  const of = (what: string) => `${what} · ${node.alias}`;
  const alias = fieldAt('alias');
  const port = fieldAt('port', numberText({ min: 1, max: 65_535 }, true));
  return (
    <tr>
      <Td className="px-1.5 py-1">
        <input
          className={`${cell} w-36`}
          aria-label={of(t({ en: 'Alias', zh: '别名' }))}
          value={node.alias}
          {...alias.ties}
          {...trimming({ onChange: (e) => onRename(e.target.value) })}
        />
        {alias.error}
      </Td>
      <Td className="px-1.5 py-1">
        <select
          className={cell}
          aria-label={of(t({ en: 'Role', zh: '类型' }))}
          value={node.role}
          onChange={(e) => onChange({ role: e.target.value as Role })}
        >
          <WordOptions words={roleWords} of={onRemove ? clusterRoles : [node.role]} />
        </select>
      </Td>
      <Td className="px-1.5 py-1">
        <select
          className={cell}
          aria-label={of(t({ en: 'Host', zh: '主机' }))}
          value={node.host}
          onChange={(e) => onChange({ host: e.target.value })}
        >
          {spec.hosts.map((host) => (
            <option key={host.address} value={host.address}>
              {nameOf(host.address)}
            </option>
          ))}
        </select>
      </Td>
      <Td className="px-1.5 py-1">
        <NumberInput
          {...port.ties}
          className={`${cell} w-20`}
          aria-label={of(t({ en: 'Port', zh: '端口' }))}
          value={node.port}
          onChange={(typed) => onChange({ port: typed as number })}
        />
        {port.error}
      </Td>
      <Td className="px-1.5 py-1">
        {onRemove ? (
          <IconButton
            icon={Trash2}
            label={t({ en: `Remove ${node.alias}`, zh: `移除 ${node.alias}` })}
            onClick={onRemove}
          />
        ) : null}
      </Td>
    </tr>
  );
}
