import { counted, type Text } from '@/lib/core/text';
import type { HitKind, SearchResult } from '@/lib/search/types';

const NAMED_CLUSTERS = 3;

export const kindWords: Record<HitKind, Text> = {
  cluster: { en: 'Cluster', zh: '集群' },
  page: { en: 'Page', zh: '页面' },
  action: { en: 'Action', zh: '操作' },
  host: { en: 'Host', zh: '主机' },
  node: { en: 'Node', zh: '节点' },
  table: { en: 'Table', zh: '数据表' },
  parameter: { en: 'Parameter', zh: '参数' },
};

export function countWords({ hits, more, isListing }: SearchResult): Text {
  if (isListing) return { en: 'Still listing tables…', zh: '正在获取数据表列表…' };
  if (hits.length === 0)
    return {
      en: 'Nothing found. Try fewer words, or part of a name.',
      zh: '没有找到。请减少关键词，或只输入名称的一部分。',
    };
  if (more === 0) return { en: counted(hits.length, 'result'), zh: `${hits.length} 个结果` };
  return {
    en: `${more} more not shown. Add a word, such as the cluster’s name.`,
    zh: `另有 ${more} 个结果未显示。请补充关键词，例如集群名称。`,
  };
}

export function unlistedWords(clusters: string[]): Text {
  const named = clusters.slice(0, NAMED_CLUSTERS);
  const rest = clusters.length - named.length;
  return {
    en: `Deck cannot list the tables of ${named.join(', ')}${rest ? ` and ${rest} more` : ''} now. It searched only those that it saw earlier.`,
    zh: `目前无法获取 ${named.join('、')} ${rest ? `等 ${clusters.length} 个集群` : ''}的数据表列表，仅搜索了此前已知的表。`,
  };
}
