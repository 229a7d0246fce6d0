import 'server-only';
import { z } from 'zod';
import { asked, type Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted } from '@/lib/core/text';
import type { Move } from '@/lib/operations/replicas/health/balance';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { BALANCED, imbalance } from '@/lib/operations/replicas/health/summary';
import { copying } from '@/lib/operations/review/words';
import { busy } from '@/lib/operations/scaling/replicas';
import { moveDefects } from '@/lib/operations/scaling/server-limits';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { to } from '@/lib/runs/result';
import { clusterStep, MINUTE, stage } from '@/lib/runs/steps';
import { json } from '@/lib/runs/store';
import type { Case, Operation } from '../operation';
import { thresholdOf } from './disk-capacity';
import { CHUNKS_AT_ONCE, inGroups, type MoveBatchArgs, moveBatch } from './move-batch';
import { type Planned, type RebalanceFacts, rebalanceFacts } from './rebalance-facts';

const Input = z.object({
  clusterId: z.string().max(64),
  /** Chunks between two points at which the run can pause. */
  batchSize: z.number().int().min(10).max(10_000).optional(),
});
type Input = z.infer<typeof Input>;

/** The plan as the review shows it. Sizes are in bytes. */
export interface RebalanceShown {
  nodes: { alias: string; before: number; after: number }[];
  routes: { from: string; to: string; chunks: number; bytes: number }[];
  batches: number;
}

/** Each batch is a stage of the run, so larger plans get larger batches. */
const MAX_BATCHES = 50;
const PATHS_FIXED = '2.00.9.4';

function batchesOf({ facts, input }: Case<Input, RebalanceFacts>): Move[][] {
  if ('blockers' in facts) return [];
  const chunks = facts.moves.reduce((sum, { ids }) => sum + ids.length, 0);
  return inGroups(facts.moves, Math.max(input.batchSize ?? CHUNKS_AT_ONCE, Math.ceil(chunks / MAX_BATCHES)));
}

const ratioOf = ({ nodes }: Planned, bytes: number[]): number =>
  imbalance(nodes.map(({ alias, pool }, at) => ({ alias, zone: pool, bytes: bytes[at] })));

function pinnedFindings({ pinned: { unhealthy, written, 'read-only': readOnly } }: Planned): Finding[] {
  const findings: Finding[] = [];
  if (unhealthy)
    findings.push(
      finding.warning('REBALANCE-UNHEALTHY', {
        en: `Deck will not move ${counted(unhealthy, 'partition')}, because ${unhealthy === 1 ? 'it has' : 'each has'} a missing or bad replica`,
        zh: `${unhealthy} 个分区缺少副本或存在异常副本，不会迁移`,
        remedy: {
          en: 'To include the skipped partitions in the rebalance, repair their replicas first.',
          zh: '如需一并迁移，请先修复副本。',
        },
      }),
    );
  const busyCount = (written ?? 0) + (readOnly ?? 0);
  if (busyCount > 0)
    findings.push(
      finding.info('REBALANCE-PINNED', {
        en: `Deck will not move ${counted(busyCount, 'partition')}, because a partition cannot be moved while it is read-only or being written to`,
        zh: `${busyCount} 个分区为只读或正在写入，不会迁移`,
      }),
    );
  return findings;
}

function outcomeFindings(facts: Planned): Finding[] {
  const isEven = ratioOf(facts, facts.after) <= BALANCED;
  if (isEven && facts.moves.length > 0) return [];
  if (isEven)
    return [
      finding.error('REBALANCE-NOTHING', {
        en: 'The data nodes are already balanced.',
        zh: '各数据节点的数据量已经均衡。',
      }),
    ];
  const full = facts.nodes.filter(({ room }, at) => {
    const before = facts.before[at] ?? 0;
    const after = facts.after[at] ?? 0;
    return room - Math.max(0, after - before) < (Math.max(...facts.after) - after) / 2;
  });
  const details = {
    en: `Deck found no safe way to spread the data evenly. Even after a rebalance, the fullest node would hold more than ${BALANCED} times as much data as the emptiest node`,
    zh: `Deck 未找到能使数据均衡的安全迁移方案。即使完成迁移，节点间最大数据量仍会超过最小数据量的 ${BALANCED} 倍`,
    why: {
      en: 'When rebalancing, Deck never splits a partition or fills up a disk. Deck also keeps the replicas of each chunk on different hosts and in different zones.',
      zh: 'Deck 不会拆分分区、写满磁盘，也不会把同一 chunk 的两个副本迁到同一主机或同一区域。',
    },
    ...(full.length > 0 && { seen: full.map(({ alias }) => `${alias}: not enough disk space`).join('\n') }),
  };
  return [
    facts.moves.length > 0
      ? finding.warning('REBALANCE-UNEVEN', details)
      : finding.error('REBALANCE-UNEVEN', details),
  ];
}

function serverFindings({ version, tasks }: Planned, ha: boolean): Finding[] {
  const defects = moveDefects(ha, version).map((each): Finding => asked(each, { accept: 'read' }));
  if (!hasArrived(version, [PATHS_FIXED]))
    defects.push(
      finding.warning('REBALANCE-VERSION', {
        en: `Replicas moved to a new node can end up in the wrong directory, because this cluster runs DolphinDB ${version}. The bug is fixed in ${PATHS_FIXED}`,
        zh: `在 ${PATHS_FIXED} 之前的版本中，向新节点迁移副本可能导致存储路径错误。本集群版本为 ${version}`,
        remedy: { en: 'Upgrade the cluster first.', zh: '请先升级集群。' },
        accept: 'read',
      }),
    );
  if (tasks === 0) return defects;
  const moving = finding.error('REBALANCE-BUSY', {
    en: `DolphinDB is already moving or recovering ${counted(tasks, 'replica')}`,
    zh: `DolphinDB 正在迁移或恢复 ${tasks} 个副本`,
    remedy: {
      en: 'Wait until DolphinDB has finished moving or recovering replicas, then try again.',
      zh: '请等待其完成后重试。',
    },
  });
  return [moving];
}

/** Moves replicas until the data nodes hold about the same number of bytes. The run can pause after each batch. */
export const rebalance: Operation<Input, RebalanceFacts, RebalanceShown | undefined> = {
  kind: 'rebalance',
  policy: { effect: 'none', resumeAfter: ['none', 'start-stop'] },
  help: {
    summary: { en: 'Even out the data on the data nodes', zh: '在数据节点间再平衡数据' },
    notes:
      '`batchSize` is the number of replicas that Deck moves in one batch. You can pause the operation between batches.',
  },
  example: { batchSize: 20 },
  outcome: {
    changes: { en: 'Replicas move between data nodes.', zh: '在数据节点之间迁移副本。' },
    back: {
      en: 'You can pause or cancel between batches. Replicas that have moved stay there.',
      zh: '可在批次之间暂停或取消。已迁移的副本不会迁回。',
    },
  },
  clientEffect: copying,
  result: { text: { en: 'The rebalance is complete.', zh: '再平衡已完成。' }, links: [to.replicas] },
  family: 'replicas',
  actions: [moveBatch],
  input: Input,
  title: ({ cluster: { name } }) => ({
    en: `Rebalance the data nodes of ${name}`,
    zh: `再平衡 ${name} 的数据`,
  }),
  gatherFacts: rebalanceFacts,
  validate({ facts, cluster }) {
    if ('blockers' in facts) return facts.blockers;
    const moving = facts.moves.length > 0 ? [...serverFindings(facts, cluster.spec.ha), busy] : [];
    return [...outcomeFindings(facts), ...pinnedFindings(facts), ...moving];
  },
  plan(it) {
    const storage = storageOf(it.cluster);
    const thresholds = Object.fromEntries(
      storage.dataNodes.map(({ alias }) => [alias, thresholdOf(it.cluster.spec, alias)]),
    );
    return batchesOf(it).map((_, at, { length }) => {
      const number = at + 1;
      const args: MoveBatchArgs = { ...storage, number, thresholds };
      const step = clusterStep(
        moveBatch,
        { en: 'Move and verify replicas', zh: '迁移并核验副本' },
        args,
        7 * 24 * 60 * MINUTE,
      );
      const title = { en: `Batch ${number} of ${length}`, zh: `第 ${number} 批，共 ${length} 批` };
      return {
        ...stage(`batch-${number}`, title, [{ ...step, key: `${step.key}@${number}` }], 1),
        pauseAfter: true,
      };
    });
  },
  show(it) {
    const { facts } = it;
    if ('blockers' in facts) return undefined;
    const routes = new Map<string, RebalanceShown['routes'][number]>();
    for (const { from, to, ids, bytes } of facts.moves) {
      const route = routes.get(`${from} ${to}`) ?? { from, to, chunks: 0, bytes: 0 };
      route.chunks += ids.length;
      route.bytes += bytes;
      routes.set(`${from} ${to}`, route);
    }
    return {
      nodes: facts.nodes.map(({ alias }, at) => ({
        alias,
        before: facts.before[at] ?? 0,
        after: facts.after[at] ?? 0,
      })),
      routes: [...routes.values()].sort((a, b) => b.bytes - a.bytes),
      batches: batchesOf(it).length,
    };
  },
  async record(tx, it, { id: runId }) {
    const data = batchesOf(it).map((moves, at) => ({ runId, number: at + 1, moves: json(moves) }));
    await tx.rebalanceBatch.createMany({ data });
  },
};
