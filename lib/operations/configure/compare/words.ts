import type { Text } from '@/lib/core/text';

/** Why a parameter cannot be promoted. */
export const lockWords = {
  secret: { en: 'Secrets stay in their cluster.', zh: '机密信息不能同步到其他集群。' },
  path: { en: 'Paths stay in their cluster.', zh: '路径不能同步到其他集群。' },
  identity: {
    en: 'It names addresses, nodes or the cluster’s role.',
    zh: '该参数涉及地址、节点或集群自身的角色。',
  },
  mixed: { en: 'The source’s nodes have different values.', zh: '源集群各节点的值不一致。' },
  'command-line': { en: 'The target sets it on the command line.', zh: '目标集群通过命令行指定该参数。' },
  default: {
    en: 'The source does not set it, and the target’s version may have another default.',
    zh: '源集群未设置该参数，而目标集群所用版本的默认值可能不同。',
  },
  unread: { en: 'Its config file cannot be read now.', zh: '目前无法读取其配置文件。' },
} satisfies Record<string, Text>;
export type Lock = keyof typeof lockWords;

/** The nodes of one cluster that have one value. Without `value`, the parameter is not set or the plugin is absent. */
export interface Held {
  value?: string | undefined;
  nodes: string[];
}

export const kindWords = {
  version: { en: 'version', zh: '版本' },
  plugin: { en: 'plugin', zh: '插件' },
  parameter: { en: 'parameter', zh: '参数' },
} satisfies Record<string, Text>;

interface Row {
  kind: keyof typeof kindWords;
  default?: string | undefined;
}

/** Returns a line for each value that a cluster has. The nodes are named only if they disagree. */
export function heldLines({ kind, default: usual }: Row, held: Held[]): Text[] {
  const suffix = (word: string): string => (usual === undefined ? '' : word);
  const absent =
    kind === 'parameter'
      ? { en: `not set${suffix(` (default ${usual})`)}`, zh: `未设置${suffix(`（默认 ${usual}）`)}` }
      : { en: 'none', zh: '无' };
  return held.map(({ value, nodes }) => {
    const { en, zh } = value === undefined ? absent : { en: value || '""', zh: value || '""' };
    const where = held.length > 1 ? `${nodes.join(', ')}: ` : '';
    return { en: where + en, zh: where + zh };
  });
}

export const noDifferences: Text = {
  en: 'Deck found no differences in parameters, versions or plugins.',
  zh: '未发现参数、版本或插件上的差异。',
};
