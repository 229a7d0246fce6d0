'use client';

import { Crown } from 'lucide-react';
import type { ReactNode } from 'react';
import { nodeRoleWords } from '@/components/monitoring/picture/words';
import { Link } from '@/components/ui/link';
import type { Text } from '@/lib/core/text';
import { type FigureColumn, figureOf, type NodeColumn } from '@/lib/monitoring/overview/columns';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { NodeState } from './node-state';

interface CellContext {
  clusterId: string;
  t: (text: Text) => string;
  onOpen: (alias: string) => void;
}

const none = <span className="text-muted">—</span>;

function figureCell(node: NodeStatus, column: FigureColumn, t: CellContext['t']): ReactNode {
  const shown = column.show(figureOf(node, column.id));
  if (!shown) return none;
  return <span title={shown.full}>{typeof shown.short === 'string' ? shown.short : t(shown.short)}</span>;
}

function leaderCell(node: NodeStatus, t: CellContext['t']): ReactNode {
  if (node.isLeader === null) return node.role === 'controller' ? none : null;
  if (!node.isLeader) return <span className="text-muted">{t({ en: 'no', zh: '否' })}</span>;
  return (
    <span className="inline-flex items-center gap-1 font-semibold">
      <Crown aria-hidden className="size-3.5" />
      {t({ en: 'yes', zh: '是' })}
    </span>
  );
}

/** Renders one column of a node. A plain function, because a screen has more than a thousand cells. */
export function nodeCell(
  node: NodeStatus,
  column: NodeColumn,
  { clusterId, t, onOpen }: CellContext,
): ReactNode {
  switch (column.id) {
    case 'name':
      return (
        <button
          type="button"
          tabIndex={-1}
          title={`${node.alias} · ${node.host}:${node.port}`}
          aria-label={node.alias}
          data-site={`${node.host}:${node.port}`}
          className="touch block max-w-full truncate text-left text-accent after:block after:truncate after:font-mono after:text-xs after:text-muted hover:underline max-md:after:content-[attr(data-site)]"
          onClick={() => onOpen(node.alias)}
        >
          {node.alias}
        </button>
      );
    case 'mode':
      return t(nodeRoleWords[node.role]);
    case 'zone':
      return node.zone || none;
    case 'computeGroup':
      return node.computeGroup || none;
    case 'isLeader':
      return leaderCell(node, t);
    case 'state':
      return (
        <span className="flex items-center gap-x-2">
          <NodeState quiet node={node} />
          {node.isLeader ? (
            <span className="flex items-center gap-1 font-medium">
              <Crown aria-hidden className="size-3.5" />
              leader
            </span>
          ) : null}
        </span>
      );
    case 'serverLog':
      return (
        <Link
          tabIndex={-1}
          href={`/clusters/${clusterId}/logs?node=${encodeURIComponent(node.alias)}`}
          className="text-accent hover:underline"
        >
          {t({ en: 'view', zh: '查看' })}
        </Link>
      );
    case 'site':
      return <span className="font-mono text-xs">{`${node.host}:${node.port}`}</span>;
    default:
      return figureCell(node, column as FigureColumn, t);
  }
}
