// What the replica check does not see: why a recovery failed, and replicas that differ at the same version.

import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { counted } from '@/lib/core/text';
import type { AbortedTask, ReplicaStamp } from '@/lib/protocols/dolphindb/inspection';
import type { ListedChunk } from '@/lib/protocols/dolphindb/replicas';
import { gapsOf, valuesOf } from './outcome';
import type { InspectedFinding, NodeName, Outcome, SourceResult } from './types';

const MAX_CHUNKS = 20;

export interface Recoveries {
  aborted: AbortedTask[];
  /** The current state of their chunks. */
  chunks: ListedChunk[];
  copies: number;
}

export interface NodeStamps extends NodeName {
  stamps: ReplicaStamp[];
}

function needsRecovery(
  { replicas, version, state, readOnly }: ListedChunk,
  target: string,
  copies: number,
): boolean {
  // No recovery can succeed for a cold chunk. The replica check reports it.
  if (readOnly) return false;
  const own = replicas.find(({ alias }) => alias === target);
  if (!own) return replicas.length < copies;
  // A write raises the leader's version before that of the replicas.
  return own.corrupted || own.version < version - (state === 'CONSTRUCTING' ? 1 : 0);
}

/** The leader keeps listing an aborted task after a later one has succeeded, so the chunk's state decides. */
export function recoveryFindings({ aborted, chunks, copies }: Recoveries): InspectedFinding[] {
  const byId = new Map(chunks.map((chunk) => [chunk.id, chunk]));
  const open = aborted.flatMap((task) => {
    const chunk = byId.get(task.id);
    return chunk && needsRecovery(chunk, task.alias, copies) ? [{ ...task, path: chunk.path }] : [];
  });
  return [...groupBy(open, ({ alias }) => alias)].map(([alias, tasks]) => {
    const count = new Set(tasks.map(({ id }) => id)).size;
    return finding.warning('INSPECT-RECOVERY-FAILED', {
      en: `DolphinDB failed to recover ${counted(count, 'replica')} on this node.`,
      zh: `DolphinDB 未能恢复该节点上的 ${count} 个副本。`,
      alias,
      seen: `${show(tasks[0].path)}: ${tasks[0].reason}`,
      remedy: {
        en: 'Remove the reported cause, such as a full disk or a stopped node. Then check and repair the replicas on the Replicas page.',
        zh: '请先排除所报告的原因，例如磁盘已满或节点已停止，再在副本页面检查并修复副本。',
        targets: ['page replicas'],
      },
    });
  });
}

const differ = (values: (number | undefined)[]): boolean =>
  new Set(values.flatMap((each) => each ?? [])).size > 1;

/** Nodes are read at different moments, so only replicas of the same version are compared. */
export function checkStamps(nodes: SourceResult<NodeStamps>[]): Outcome {
  const all = valuesOf(nodes).flatMap(({ alias, stamps }) => stamps.map((stamp) => ({ ...stamp, alias })));
  const findings = [...groupBy(all, ({ id, version }) => `${id} ${version}`).values()]
    .filter((same) => differ(same.map(({ commit }) => commit)) || differ(same.map(({ bytes }) => bytes)))
    .slice(0, MAX_CHUNKS)
    .map((same) => {
      const [{ id, path }] = same;
      return {
        subject: path,
        sources: same.map(({ alias }) => alias),
        ...finding.warning('INSPECT-REPLICAS-DIFFER', {
          en: `The replicas of ${show(path)} have the same version, but different commit ids or file sizes.`,
          zh: `${show(path)} 的各副本版本号相同，但 cid 或文件大小不一致。`,
          seen: same
            .map(
              ({ alias, commit, bytes }) => `${alias}: cid=${commit ?? '?'}${bytes ? `, size=${bytes}` : ''}`,
            )
            .join('; '),
          remedy: {
            en: `Deck cannot tell which replica is right. Ask DolphinDB’s support about chunk ${id}, or restore the table from a table backup.`,
            zh: `Deck 无法判断哪个副本正确。请就 chunk ${id} 咨询 DolphinDB 技术支持，或从库表备份恢复该表。`,
            targets: ['page restore-points'],
          },
        }),
      };
    });
  return { findings, gaps: gapsOf(nodes) };
}
