'use client';

import { Undo2 } from 'lucide-react';
import { NodeState } from '@/components/monitoring/overview/node-state';
import { useLiveCluster } from '@/components/monitoring/status/use-live';
import { Badge } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';
import { HostName, useHostName } from '@/components/ui/host-names';
import { IconButton } from '@/components/ui/icon-button';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td, Th } from '@/components/ui/table';
import { toggled } from '@/components/ui/toggled';
import { useT } from '@/lib/core/i18n/client';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { roleWords } from '@/lib/core/topology/role-words';
import type { NodeSpec } from '@/lib/core/topology/spec';
import type { SetupView } from '@/lib/operations/scaling/schemas';
import { type How, HowBadge, howOf } from './change-diagram';

interface Props {
  view: SetupView;
  nodeChange: NodeChange;
  mayEdit: boolean;
  selected: string[];
  onSelect: (aliases: string[]) => void;
  onKeep: (alias: string) => void;
}

/** All current nodes, plus those that the pending change adds, moves or removes. */
export function SetupTable({ view, nodeChange, mayEdit, selected, onSelect, onKeep }: Props) {
  const t = useT();
  const all: NodeSpec[] = [...view.spec.nodes, ...nodeChange.add];
  // What the change affects comes first, so that a shortened list never hides it.
  const nodes = [
    ...all.filter((node) => howOf(nodeChange, node)),
    ...all.filter((node) => !howOf(nodeChange, node)),
  ];
  const zones = nodes.some((node) => node.zone);
  const groups = nodes.some((node) => node.computeGroup);
  const changes = nodes.some((node) => howOf(nodeChange, node) || view.marked.includes(node.alias));
  const nameOf = useHostName();
  const { shown, search, footer } = useShortList(nodes, {
    size: 20,
    search: {
      label: t({ en: 'Search nodes', zh: '搜索节点' }),
      textOf: ({ alias, role, host }) => [alias, t(roleWords[role]), host, nameOf(host)].join(' '),
    },
  });
  return (
    <>
      {search ? <div className="px-4 pb-2">{search}</div> : null}
      <Table label={t({ en: 'Nodes', zh: '节点' })}>
        <thead>
          <tr>
            {mayEdit ? (
              <Th className="w-10">
                <span className="sr-only">{t({ en: 'Select', zh: '选择' })}</span>
              </Th>
            ) : null}
            <Th>{t({ en: 'Alias', zh: '别名' })}</Th>
            <Th>{t({ en: 'Role', zh: '类型' })}</Th>
            <Th>{t({ en: 'Host', zh: '主机' })}</Th>
            <Th className="text-right">{t({ en: 'Port', zh: '端口' })}</Th>
            {groups ? <Th>{t({ en: 'Compute group', zh: '计算组' })}</Th> : null}
            {zones ? <Th>{t({ en: 'Zone', zh: '区域' })}</Th> : null}
            <Th>{t({ en: 'State', zh: '状态' })}</Th>
            {changes ? <Th>{t({ en: 'Change', zh: '变更' })}</Th> : null}
          </tr>
        </thead>
        <tbody>
          {shown.map((node) => {
            const isNew = nodeChange.add.includes(node);
            const leaving = !isNew && nodeChange.remove.includes(node.alias);
            return (
              <tr
                key={`${isNew} ${node.alias}`}
                className={cx('*:align-middle', leaving && 'text-muted line-through')}
              >
                {mayEdit ? (
                  <Td>
                    {isNew || leaving ? null : (
                      <input
                        type="checkbox"
                        className="size-4 align-middle"
                        aria-label={t({ en: `Select ${node.alias}`, zh: `选择 ${node.alias}` })}
                        checked={selected.includes(node.alias)}
                        onChange={() => onSelect(toggled(selected, node.alias))}
                      />
                    )}
                  </Td>
                ) : null}
                <Td className="font-mono text-sm">{node.alias}</Td>
                <Td>{t(roleWords[node.role])}</Td>
                <Td>
                  <HostName address={node.host} />
                </Td>
                <Td className="text-right font-mono text-sm tabular-nums">{node.port}</Td>
                {groups ? <Td>{node.computeGroup}</Td> : null}
                {zones ? <Td>{node.zone}</Td> : null}
                <Td>{isNew ? null : <State view={view} alias={node.alias} />}</Td>
                {changes ? (
                  <Td>
                    <Mark
                      alias={node.alias}
                      how={howOf(nodeChange, node)}
                      marked={view.marked.includes(node.alias)}
                      onUndo={mayEdit ? () => onKeep(node.alias) : undefined}
                    />
                  </Td>
                ) : null}
              </tr>
            );
          })}
        </tbody>
      </Table>
      {footer}
    </>
  );
}

/** The live state or, until that is known, the state that the leader reported when the page was rendered. */
function State({ view, alias }: { view: SetupView; alias: string }) {
  const t = useT();
  const live = useLiveCluster(view.clusterId)?.nodes.find((node) => node.alias === alias);
  if (live) return <NodeState node={live} />;
  if (!view.online) return <Badge>{t({ en: 'unknown', zh: '未知' })}</Badge>;
  return view.online.includes(alias) ? (
    <Badge tone="running">{t({ en: 'running', zh: '运行中' })}</Badge>
  ) : (
    <Badge tone="stopped">{t({ en: 'stopped', zh: '已停止' })}</Badge>
  );
}

interface MarkProps {
  alias: string;
  how?: How;
  marked: boolean;
  onUndo?: () => void;
}

function Mark({ alias, how, marked, onUndo }: MarkProps) {
  const t = useT();
  if (!how)
    return marked ? <Badge tone="attention">{t({ en: 'restart needed', zh: '需要重启' })}</Badge> : null;
  return (
    <span className="inline-flex items-center gap-1">
      <HowBadge how={how} />
      {onUndo ? (
        <IconButton
          icon={Undo2}
          label={t({ en: `Leave ${alias} as it is`, zh: `撤销对 ${alias} 的变更` })}
          onClick={onUndo}
        />
      ) : null}
    </span>
  );
}
