import 'server-only';
import { z } from 'zod';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { findingOf } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { digestOf } from '@/lib/core/hashes/digest';
import { counted } from '@/lib/core/text';
import { changedSpec, leavingNodes, type NodeChange } from '@/lib/core/topology/change-nodes';
import { nodesOf } from '@/lib/core/topology/nodes';
import { hasColdVolumes, needsSeparating, placementsOf } from '@/lib/core/topology/replicas';
import type { NodeSpec } from '@/lib/core/topology/spec';
import { permanent } from '@/lib/operations/review/words';
import { damagedChunks, type LoneChunks, loneChunks, shortChunks } from '@/lib/protocols/dolphindb/chunks';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { to } from '@/lib/runs/result';
import type { Operation } from '../operation';
import { coldFindings, onOtherHosts, rewriteCold, withoutNodes } from './cold-chunks';
import { ASK_MS } from './findings';
import { placeReplicas, replicasStage } from './place-replicas';

const aliasesOf = (nodes: NodeSpec[]) => nodes.map(({ alias }) => alias);

/** A cautious guess for a chunk of a few hundred MB. A run shows its real speed. */
const CHUNK_MS = 3000;

/** Runs a check on the leader, signed in and with the list of running nodes. An unreachable leader is a finding too. */
export async function foundOnLeader(
  cluster: ResolvedCluster,
  find: (session: DdbSession, runs: (alias: string) => boolean) => Promise<Finding[]>,
): Promise<Finding[]> {
  const ask = async (session: DdbSession) => {
    const rows = await clusterPerf(session);
    return find(session, (alias) => rows.some((row) => row.online && row.alias === alias));
  };
  return onLeaderOf(cluster, ASK_MS, ask).catch((error: unknown) => [findingOf(error)]);
}

/** Returns the error for a node that must be running but is not. */
export const mustRun = (alias: string) =>
  finding.error('SETUP-OFFLINE', {
    en: `${alias} is not running. Start it first`,
    zh: `${alias} 未运行，请先启动`,
    alias,
  });

/** Warns that writes and long queries conflict with moving replicas. */
export const busy = finding.warning('SETUP-REPLICAS-BUSY', {
  en: 'A chunk cannot be moved or copied while clients write to it. Moving a chunk can also make long queries on that chunk fail',
  zh: '正在写入的 chunk 无法迁移或复制；迁移期间，耗时较长的查询可能报错',
  remedy: {
    en: 'Stop writes and long queries first. If a chunk is being written to, Deck keeps trying to move or copy that chunk. The run fails after ten minutes without progress.',
    zh: '请先停止写入和耗时较长的查询。对于正在写入的 chunk，Deck 会不断重试迁移或复制；若 10 分钟内没有进展，任务将失败。',
  },
});

const damaged = ({ count, examples }: LoneChunks) =>
  finding.error('SETUP-REPLICAS-DAMAGED', {
    en: `${counted(count, 'chunk')} ${count === 1 ? 'has' : 'have'} a replica that is stale, corrupted or still recovering. Removing a data node now could drop the only good copy`,
    zh: `${count} 个 chunk 正在恢复，或存在版本落后、已损坏的副本。此时移除数据节点可能丢失唯一完好的副本`,
    seen: examples.join(', '),
    remedy: {
      en: 'Wait until recovery has finished. If a replica is still stale or corrupted afterwards, repair it under Replicas on the Data tab.',
      zh: '请等待恢复完成。若副本始终异常，请在“数据”页的“副本”中修复。',
      targets: ['page replicas'],
    },
  });

async function countShort(
  session: DdbSession,
  { spec }: ResolvedCluster,
): Promise<{ count: number; cold: number }> {
  const all = aliasesOf(nodesOf(spec, 'datanode'));
  const total = { count: 0, cold: 0 };
  for (const placement of placementsOf(spec)) {
    const { count, cold = 0 } = await shortChunks(session, all, placement);
    total.count += count;
    total.cold += cold;
  }
  return total;
}

/** Returns findings about the data on the data nodes being removed or moved. `silent` lists the hosts that do not respond. */
export async function replicaFindings(
  cluster: ResolvedCluster,
  nodeChange: NodeChange,
  silent: string[],
): Promise<Finding[]> {
  const { spec } = cluster;
  const found = await removalFindings(cluster, nodeChange, silent);
  if (!hasColdVolumes(spec) || found.some(({ rule }) => rule.startsWith('SETUP-COLD-'))) return found;
  const after = changedSpec(spec, nodeChange);
  if (!needsSeparating(spec, after)) return found;
  const layout = onOtherHosts(spec, after);
  return [
    ...found,
    ...(await foundOnLeader(cluster, (session, runs) => coldFindings(session, layout, runs))),
  ];
}

async function removalFindings(
  cluster: ResolvedCluster,
  nodeChange: NodeChange,
  silent: string[],
): Promise<Finding[]> {
  const leaving = leavingNodes(cluster.spec, nodeChange).filter(({ role }) => role === 'datanode');
  if (leaving.length === 0) return [];
  const all = aliasesOf(nodesOf(cluster.spec, 'datanode'));
  const away = aliasesOf(leaving);
  const dead = aliasesOf(leaving.filter(({ host }) => silent.includes(host)));
  const reachable = nodesOf(cluster.spec, 'datanode').filter(({ host }) => !silent.includes(host));
  const staying = aliasesOf(reachable).filter((alias) => !away.includes(alias));
  return foundOnLeader(cluster, async (session, runs) => {
    const isOffline = !away.every(runs);
    const listed = await loneChunks(session, away, []);
    // What an offline node holds shows only as missing replicas (REP-08).
    const short = isOffline ? await countShort(session, cluster) : { count: 0, cold: 0 };
    const bare = isOffline ? (await loneChunks(session, away, all, { isOffline })).count : 0;
    const copied = Math.max(listed.count - (listed.readOnly ?? 0), short.count + bare);
    const hasCold = Boolean(listed.readOnly || short.cold);
    if (copied === 0 && !hasCold) return [];
    const offline = staying.filter((alias) => !runs(alias));
    if (offline.length > 0) return offline.map(mustRun);
    const bad = await damagedChunks(session, away.filter(runs), staying);
    if (bad.count > 0) return [damaged(bad)];
    const cold = hasCold ? await coldFindings(session, withoutNodes(cluster.spec, away), runs) : [];
    if (cold.some(forbids)) return cold;
    // A running node hands over its replicas if another node can take them.
    const mute = away.filter((alias) => !dead.includes(alias) && !(runs(alias) && staying.length > 0));
    const lone = await loneChunks(session, mute, all.filter(runs), { isOffline: !mute.every(runs) });
    if (lone.count > 0)
      return [
        finding.error('SETUP-LAST-REPLICA', {
          en: `Deck cannot remove ${mute.join(', ')}, because the only good replica of ${counted(lone.count, 'chunk')} would be lost. Deck can move a replica only if the node that holds it is running and another running data node stays in the cluster`,
          zh: `无法移除 ${mute.join('、')}，否则 ${lone.count} 个 chunk 将丢失唯一完好的副本。要迁出副本，副本所在节点必须在运行，且集群中须保留另一个运行中的数据节点`,
          seen: lone.examples.join(', '),
        }),
      ];
    if (copied === 0) return cold;
    const lost = await loneChunks(session, dead, all, { isOffline });
    return [
      lost.count > 0
        ? finding.error('SETUP-DATA-LOST', {
            en: `I confirm that the server cannot be recovered. I accept losing ${counted(lost.count, 'chunk')} whose last replica was on ${dead.join(', ')}.`,
            zh: `我确认该服务器已无法恢复，并接受丢失 ${lost.count} 个 chunk 的数据（这些 chunk 的最后一个副本位于 ${dead.join('、')}）。`,
            accept: 'answer',
            covers: [digestOf([lost.count, ...away])],
            deletes: 'rows',
            seen: lost.examples.join(', '),
          })
        : finding.info('SETUP-REPLICAS', {
            en: `Deck will copy ${counted(copied, 'chunk')} stored on ${away.join(', ')} to other data nodes. A chunk is read-only while it is being copied`,
            zh: `${away.join('、')} 上的 ${copied} 个 chunk 将在其他数据节点上建立副本，复制期间对应 chunk 不可写入`,
            takesMs: copied * CHUNK_MS,
          }),
      ...cold,
      busy,
    ];
  });
}

/** Restores the configured number of replicas for every chunk, after a server was lost or the replication factor was raised. */
export const restoreReplicas: Operation<{ clusterId: string }, Finding[]> = {
  kind: 'restore-replicas',
  policy: { effect: 'none', resumeAfter: ['none', 'start-stop'] },
  help: { summary: { en: 'Recreate missing replicas', zh: '补齐缺失的副本' } },
  example: {},
  outcome: {
    changes: {
      en: 'Chunks with too few replicas are copied to other data nodes.',
      zh: '将副本不足的 chunk 复制到其他数据节点。',
    },
    back: permanent,
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The missing replicas are restored.', zh: '缺失的副本已补齐。' },
    links: [to.replicas],
  },
  family: 'replicas',
  actions: [placeReplicas],
  input: z.object({ clusterId: z.string().max(64) }),
  title: ({ cluster: { name } }) => ({
    en: `Restore missing replicas of ${name}`,
    zh: `补齐 ${name} 的副本`,
  }),
  gatherFacts: (cluster) =>
    foundOnLeader(cluster, async (session, runs) => {
      const all = aliasesOf(nodesOf(cluster.spec, 'datanode'));
      if (!all.every(runs)) return all.filter((alias) => !runs(alias)).map(mustRun);
      const { count, cold } = await countShort(session, cluster);
      const left = finding[count === 0 ? 'error' : 'warning']('SETUP-COLD-NOT-COPIED', {
        en: `Deck cannot add the missing replicas of ${counted(cold, 'chunk')} in cold storage, because DolphinDB does not copy cold chunks.`,
        zh: `${cold} 个冷存储 chunk 缺少的副本无法补齐，因为 DolphinDB 不会复制冷存储 chunk。`,
        remedy: rewriteCold,
      });
      if (count === 0 && cold > 0) return [left];
      if (count === 0)
        return [finding.error('SETUP-NOTHING', { en: 'No replicas are missing.', zh: '没有缺少的副本。' })];
      return [
        finding.info('SETUP-REPLICAS', {
          en: `Deck will add the missing replicas of ${counted(count, 'chunk')}. The new replicas use disk space. A chunk is read-only while it is being copied`,
          zh: `${count} 个 chunk 将补齐到配置的副本数。需占用磁盘空间，复制期间对应 chunk 不可写入`,
        }),
        ...(cold > 0 ? [left] : []),
        busy,
      ];
    }),
  validate: ({ facts }) => facts,
  plan: ({ cluster }) => [replicasStage(cluster)],
};
