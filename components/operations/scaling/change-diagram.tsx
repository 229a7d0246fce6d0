'use client';

import { LayoutPicture } from '@/components/monitoring/picture/layout-picture';
import { Badge, type Tone } from '@/components/ui/badge';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { changedSpec, type NodeChange } from '@/lib/core/topology/change-nodes';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';

const hows = {
  new: { tone: 'plain', text: { en: 'new', zh: '待添加' } },
  leaving: { tone: 'attention', text: { en: 'to remove', zh: '待移除' } },
  from: { tone: 'attention', text: { en: 'moves out', zh: '待迁出' } },
  to: { tone: 'plain', text: { en: 'moves in', zh: '待迁入' } },
  was: { tone: 'attention', text: { en: 'before', zh: '变更前' } },
  becomes: { tone: 'plain', text: { en: 'after', zh: '变更后' } },
} satisfies Record<string, { tone: Tone; text: Text }>;
export type How = keyof typeof hows;

/** Returns how a change affects an existing node or one that it adds. */
export function howOf({ add, remove, addresses }: NodeChange, node: NodeSpec): How | undefined {
  const leaves = remove.includes(node.alias);
  if (addresses && leaves) return add.includes(node) ? 'becomes' : 'was';
  if (add.includes(node)) return leaves ? 'to' : 'new';
  if (!leaves) return undefined;
  return add.some(({ alias }) => alias === node.alias) ? 'from' : 'leaving';
}

export function HowBadge({ how }: { how: How }) {
  const t = useT();
  return <Badge tone={hows[how].tone}>{t(hows[how].text)}</Badge>;
}

/** Current and planned topology in one diagram; the caption describes the planned one. */
export function ChangeDiagram({ spec, nodeChange }: { spec: ClusterSpec; nodeChange: NodeChange }) {
  return (
    <LayoutPicture
      spec={{ ...changedSpec(spec, nodeChange), hosts: [...spec.hosts, ...nodeChange.hosts] }}
      nodes={[...spec.nodes, ...nodeChange.add]}
      mark={(node) => {
        const how = howOf(nodeChange, node);
        return how && <HowBadge how={how} />;
      }}
    />
  );
}
