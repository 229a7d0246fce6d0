// Checks of how tables are stored: the TSDB index cache, sort keys and partition sizes.

import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import type { IndexCache, SortKeys, Tablet } from '@/lib/protocols/dolphindb/inspection';
import { evaluate, gapsOf, unsupported, valuesOf } from './outcome';
import type { NodeName, Outcome, SourceResult } from './types';

const GB = 2 ** 30;
/** By default, the server starts to evict at 95%. */
const CACHE_FULL = 0.9;
const MANY_KEYS = 1000;

export interface NodeCache extends NodeName {
  cache: IndexCache | undefined;
}

export interface NodeSortKeys extends NodeName {
  chunks: SortKeys[] | undefined;
}

export interface NodeTablets extends NodeName {
  tablets: (Tablet & { table: string; bytes: number })[];
}

export function checkIndexCaches(nodes: SourceResult<NodeCache>[]): Outcome {
  const { findings, gaps } = evaluate(nodes, ({ alias, host, cache }) => {
    if (!cache?.usage || cache.usage < cache.capacity * CACHE_FULL) return [];
    const size = Math.ceil((20 * cache.capacity) / GB) / 10;
    return [
      finding.warning('INSPECT-INDEX-CACHE', {
        en: 'The TSDB index cache is nearly full. Queries slow down when they must reload indexes from disk.',
        zh: 'TSDB 索引缓存即将用满。查询需要从磁盘重新加载索引时会变慢。',
        alias,
        host,
        seen: `usage=${formatBytes(cache.usage)}, capacity=${formatBytes(cache.capacity)}`,
        remedy: {
          en: `If the node can spare the memory, set TSDBLevelFileIndexCacheSize=${size} and restart it.`,
          zh: `如果节点内存充足，请设置 TSDBLevelFileIndexCacheSize=${size} 并重启该节点。`,
        },
      }),
    ];
  });
  const silent = valuesOf(nodes).filter(({ cache }) => !cache);
  const what = { en: 'the use of the TSDB index cache', zh: '索引缓存的用量' };
  return { findings: [...findings, ...unsupported('getLevelFileIndexCacheStatus', what, silent)], gaps };
}

/** A table's design is one problem, however many partitions and replicas show it. */
function worstOfEachTable<T extends { table: string }>(items: T[], size: (item: T) => number): T[] {
  const sorted = items.toSorted((a, b) => size(b) - size(a));
  return [...groupBy(sorted, ({ table }) => table).values()].map(([worst]) => worst);
}

export function checkSortKeys(nodes: SourceResult<NodeSortKeys>[]): Outcome {
  // Level files repeat keys, so their mean is the least that the partition can have.
  const keysOf = ({ entries, files }: SortKeys) => Math.floor(entries / Math.max(1, files));
  const crowded = valuesOf(nodes).flatMap(({ alias, chunks = [] }) =>
    chunks.filter((chunk) => keysOf(chunk) >= MANY_KEYS).map((chunk) => ({ ...chunk, alias })),
  );
  const findings = worstOfEachTable(crowded, keysOf).map(({ table, alias, chunk, entries, files }) => ({
    subject: table,
    sources: [alias],
    ...finding.warning('INSPECT-SORT-KEYS', {
      en: `A partition of ${show(table)} has 1,000 or more sort keys. They enlarge its files and slow down queries.`,
      zh: `${show(table)} 的单个分区有 1000 个以上的 sortKey，会导致文件膨胀、查询变慢。`,
      seen: `${alias}, chunk ${chunk}: sortKeyEntryCount=${entries}, levelFileCount=${files}`,
      remedy: {
        en: 'Create a table whose sortColumns have fewer distinct values, or reduce them with sortKeyMappingFunction. Copy the rows, compare them, then drop the old table. If queries are fast enough, accept the risk.',
        zh: '请新建一张表，选用取值较少的 sortColumns，或用 sortKeyMappingFunction 降维。复制并核对数据后，再删除旧表。如果查询性能满足要求，可接受此风险。',
      },
    }),
  }));
  const silent = valuesOf(nodes).filter(({ chunks }) => !chunks);
  const what = { en: 'the number of TSDB sort keys', zh: '各分区的 sortKey 数量' };
  return { findings: [...findings, ...unsupported('getTSDBDataStat', what, silent)], gaps: gapsOf(nodes) };
}

export function checkPartitionSizes(nodes: SourceResult<NodeTablets>[]): Outcome {
  const large = valuesOf(nodes).flatMap(({ alias, tablets }) =>
    tablets.filter(({ bytes }) => bytes > GB).map((tablet) => ({ ...tablet, alias })),
  );
  const findings = worstOfEachTable(large, ({ bytes }) => bytes).map(
    ({ table, alias, path, rows, bytes }) => ({
      subject: table,
      sources: [alias],
      ...finding.warning('INSPECT-PARTITION-SIZE', {
        en: `A partition of ${show(table)} takes more than 1 GB on disk. Queries and updates can run out of memory.`,
        zh: `${show(table)} 的单个分区占用磁盘超过 1 GB，查询和更新时可能内存不足。`,
        seen: `${alias}, ${show(path)}: diskUsage=${formatBytes(bytes)}, rowNum=${rows}`,
        remedy: {
          en: 'Create a database with smaller partitions, for example with an added HASH level. Copy the rows, compare them, then drop the old table. If memory is sufficient, accept the risk.',
          zh: '请新建分区粒度更小的数据库，例如增加一层 HASH 分区。复制并核对数据后，再删除旧表。如果内存充足，可接受此风险。',
        },
      }),
    }),
  );
  return { findings, gaps: gapsOf(nodes) };
}
