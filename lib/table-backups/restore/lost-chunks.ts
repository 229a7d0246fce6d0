// A table cannot be renamed aside while some of its chunks have no replica.
import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { digestOf } from '@/lib/core/hashes/digest';
import { counted } from '@/lib/core/text';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { correctMetadata } from '@/lib/operations/replicas/repair-actions';
import { repairFacts } from '@/lib/operations/replicas/repair-facts';
import { type RepairArgs, targetOf } from '@/lib/operations/replicas/repair-target';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import { tableState } from './table-state';

export type LostChunks = RepairArgs['targets'];

/** Returns the chunks of these tables that no data node has. None counts as lost while a data node is down. */
export async function lostChunksOf(cluster: ResolvedCluster, tables: TableName[]): Promise<LostChunks> {
  let chunkIds: string[] = [];
  for (const table of tables) chunkIds = chunkIds.concat((await tableState(cluster.id, table, 0)).unstored);
  if (chunkIds.length === 0) return [];
  const { problems } = await repairFacts(cluster, { clusterId: cluster.id, repair: 'forget', chunkIds });
  return problems
    .filter(({ kind }) => kind === 'lost')
    .flatMap((problem) => targetOf(problem, { repair: 'forget', full: [], placements: [] }) ?? [])
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

export function lostChunkFindings(lost: LostChunks = []): Finding[] {
  if (lost.length === 0) return [];
  return [
    finding.warning('RESTORE-LOST-CHUNKS', {
      en: `The tables to replace have ${counted(lost.length, 'chunk')} without any replica. Once the restored data is verified, Deck removes those chunks from the metadata. Their newer rows cannot return afterwards, even if their files do.`,
      zh: `待替换的表中有 ${lost.length} 个 chunk 已没有任何副本。恢复的数据通过校验后，Deck 会从元数据中移除这些 chunk。此后即使文件重新出现，其中较新的数据也无法找回。`,
      seen: lost
        .slice(0, 20)
        .map(({ path }) => path)
        .join('\n'),
      accept: 'word',
      covers: [digestOf(lost.map(({ id }) => id))],
      deletes: 'rows',
      remedy: {
        en: 'If a disk may still have them, mount it, or restore under a new name.',
        zh: '如果某块磁盘上可能还有这些 chunk，请先挂载该磁盘，或以新名称恢复。',
      },
    }),
  ];
}

export function forgetStages(cluster: ResolvedCluster, targets: LostChunks = []): PlanStage[] {
  if (targets.length === 0) return [];
  const title = { en: 'Remove the lost chunks from the metadata', zh: '从元数据中移除丢失的 chunk' };
  const args: RepairArgs = { ...storageOf(cluster), repair: 'forget', targets };
  return [clusterStage(correctMetadata, title, args, 30 * MINUTE)];
}
