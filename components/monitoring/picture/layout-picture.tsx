'use client';

import type { ReactNode } from 'react';
import { useT } from '@/lib/core/i18n/client';
import { majorityOf } from '@/lib/core/majority';
import type { Text } from '@/lib/core/text';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import { ClusterPicture } from './cluster-picture';

type Layout = Pick<ClusterSpec, 'ha' | 'hosts' | 'nodes'>;

interface Props {
  spec: Layout;
  /** The nodes to draw, if they are not the spec's. */
  nodes?: NodeSpec[];
  /** What a change does to a node. It replaces the port. */
  mark?: (node: NodeSpec) => ReactNode;
  /** A short text before the port. */
  note?: (node: NodeSpec) => string | undefined;
}

function controllerWords(spec: Layout): Text {
  const count = spec.nodes.filter(({ role }) => role === 'controller').length;
  const spare = count - majorityOf(count);
  if (spec.ha)
    return {
      en: `${count} controllers form one Raft group. The cluster keeps working with up to ${spare} of them down.`,
      zh: `${count} 个控制节点组成一个 Raft 组，最多可容忍 ${spare} 个控制节点故障。`,
    };
  return capabilitiesOf(spec).controllers
    ? {
        en: 'The cluster has one controller and no Raft group. If that controller fails, the cluster is unavailable.',
        zh: '集群只有一个控制节点，没有 Raft 组。该控制节点故障时，集群将不可用。',
      }
    : {
        en: 'While this process is down, the database is unavailable.',
        zh: '该进程停止期间，数据库不可用。',
      };
}

/** The picture of a planned layout. Its caption says how many controllers may fail. */
export function LayoutPicture({ spec, nodes = spec.nodes, mark, note }: Props): ReactNode {
  const t = useT();
  return (
    <ClusterPicture
      hosts={spec.hosts}
      nodes={nodes}
      isNotable={(node) => node.role === 'controller' || Boolean(mark?.(node))}
      caption={t(controllerWords(spec))}
      node={(node) => (
        <>
          <span className="mr-auto truncate">{node.alias}</span>
          {mark?.(node) ?? (
            <span className="text-[12px] text-muted">
              {[note?.(node), node.port].filter(Boolean).join(' · ')}
            </span>
          )}
        </>
      )}
    />
  );
}
