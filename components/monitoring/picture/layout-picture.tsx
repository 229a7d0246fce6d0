'use client';

import type { ReactNode } from 'react';
import { useT } from '@/lib/core/i18n/client';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import { ClusterPicture } from './cluster-picture';
import { controllerWords } from './controller-words';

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
            <span className="text-xs text-muted">
              {[note?.(node), node.port].filter(Boolean).join(' · ')}
            </span>
          )}
        </>
      )}
    />
  );
}
