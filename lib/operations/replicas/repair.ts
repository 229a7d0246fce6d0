import 'server-only';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { digestOf } from '@/lib/core/hashes/digest';
import { counted, type Text } from '@/lib/core/text';
import { placementsOf } from '@/lib/core/topology/replicas';
import { repairsOf } from '@/lib/operations/replicas/health/diagnose';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { coldExplanation, isDestructive, repairTexts } from '@/lib/operations/replicas/health/texts';
import type { Problem, RepairKind } from '@/lib/operations/replicas/health/types';
import { tableUsers } from '@/lib/operations/review/words';
import { to } from '@/lib/runs/result';
import { clusterStage, MINUTE, type Plannable, stageOf, stepOn } from '@/lib/runs/steps';
import type { Case, Operation } from '../operation';
import {
  copyGoodReplicas,
  correctMetadata,
  deleteBadReplicas,
  reportChunks,
  verifyRepair,
} from './repair-actions';
import { type RepairFacts, RepairInput, repairFacts } from './repair-facts';
import { type ChunkToRepair, type RepairArgs, targetOf } from './repair-target';
import { type SaveReplicasArgs, saveReplicas } from './save-replicas';

type Repair = Case<RepairInput, RepairFacts>;

/** The chunks that the repair changes, each with the replica that stays. */
export type RepairShown = { chunks: (Problem & { keep?: string | undefined })[] };

const DAY = 24 * 60 * MINUTE;

/** Returns a planner for one stage of a repair. */
const repairStage = (action: Plannable<RepairArgs>, title: Text, timeoutMs: number) => (args: RepairArgs) =>
  clusterStage(action, title, args, timeoutMs);

const report = repairStage(
  reportChunks,
  { en: 'Request reports from the data nodes', zh: '要求数据节点重新汇报' },
  5 * MINUTE,
);
const deleteBad = repairStage(
  deleteBadReplicas,
  { en: 'Delete the bad replicas', zh: '删除异常副本' },
  10 * MINUTE,
);
const copy = repairStage(copyGoodReplicas, { en: 'Copy the good replicas', zh: '复制完好的副本' }, DAY);
const correct = repairStage(
  correctMetadata,
  { en: 'Correct the leader’s metadata', zh: '修正 leader 的元数据' },
  30 * MINUTE,
);
const verify = repairStage(verifyRepair, { en: 'Verify the replicas', zh: '核验副本' }, DAY);

const procedures: Record<RepairKind, ReturnType<typeof repairStage>[]> = {
  report: [report],
  copy: [copy],
  recopy: [deleteBad, copy],
  adopt: [correct, report],
  'lower-version': [correct, report],
  forget: [correct],
};

function targetsOf({ cluster, input: { repair, keep }, facts: { problems, full } }: Repair): ChunkToRepair[] {
  const choice = { repair, keep, full, placements: placementsOf(cluster.spec) };
  return problems
    .flatMap((problem) => (repairsOf(problem).includes(repair) && targetOf(problem, choice)) || [])
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** Returns each data node that holds a replica of the targets, with what it saves. */
function savesOf({ id: caseId, cluster, facts: { files } }: Repair, targets: ChunkToRepair[]) {
  return storageOf(cluster).dataNodes.flatMap((node) => {
    const own = targets.flatMap((target) =>
      files
        .filter(({ alias, id }) => alias === node.alias && id === target.id)
        .map((file) => ({ ...file, target })),
    );
    const args: SaveReplicasArgs = {
      dir: `${node.dir}/saved-replicas/${caseId}/${node.alias}`,
      replicas: own.map(({ id, path, target }) => ({
        id,
        path,
        chunk: target.path,
        isKept: target.keep === node.alias,
      })),
      totalBytes: own.reduce((sum, { bytes }) => sum + bytes, 0),
    };
    return own.length > 0 ? [{ node, args }] : [];
  });
}

function lossFindings(it: Repair, targets: ChunkToRepair[]): Finding[] {
  const { cluster, input, facts } = it;
  if (facts.files.some(({ path }) => cluster.containerized || !path.startsWith('/')))
    return [
      finding.error('REPAIR-CANNOT-SAVE', {
        en: 'This repair can lose data, so the affected replicas must be backed up first. Deck cannot locate their files to back them up, because this cluster’s nodes run in containers or use relative volume paths',
        zh: '此修复可能丢失数据，须先备份受影响的副本。但节点运行在容器中或 volumes 使用相对路径时，Deck 无法定位副本文件，因此不能代为备份',
        remedy: {
          en: 'Restore the affected tables from a table backup, or ask DolphinDB’s support to repair the replicas.',
          zh: '请从库表备份恢复受影响的表，或请 DolphinDB 技术支持修复副本。',
          targets: ['page restore-points'],
        },
      }),
    ];
  const full =
    input.repair === 'recopy'
      ? facts.full.filter((alias) => targets.some(({ nodes }) => nodes.includes(alias)))
      : [];
  const dirs = [
    ...new Set(savesOf(it, targets).map(({ node }) => `${node.address}:${node.dir}/saved-replicas`)),
  ];
  const saved = finding.info('REPAIR-SAVED', {
    en: 'Before the repair, Deck saves a copy of every affected replica on the host that stores the replica. Deck never deletes these copies, so delete them when you no longer need them',
    zh: '修复前，Deck 会在副本所在主机上备份所有受影响的副本。这些备份不会自动删除，不再需要时请自行删除',
    seen: dirs.join('\n'),
  });
  return [
    ...full.map((alias) =>
      finding.error('REPAIR-DISK-FULL', {
        en: `The disk of ${alias} is too full for a new replica. Free up space first`,
        zh: `${alias} 的磁盘空间不足，无法容纳新副本，请先释放空间`,
        alias,
      }),
    ),
    finding.warning('REPAIR-LOSS', {
      en: `This repair can lose data in ${counted(targets.length, 'chunk')}`,
      zh: `此修复可能导致 ${targets.length} 个 chunk 丢失数据`,
      remedy: {
        en: 'Before the repair, stop all clients that write to the affected partitions.',
        zh: '请先停止对这些分区的写入。',
      },
      accept: 'word',
      covers: [
        digestOf(
          targets.map(({ id, keep, nodes, versions }) => [
            id,
            keep,
            digestOf(nodes),
            digestOf(Object.entries(versions)),
          ]),
        ),
      ],
      deletes: 'rows',
    }),
    ...(dirs.length > 0 ? [saved] : []),
  ];
}

function validate(it: Repair): Finding[] {
  const { facts, input } = it;
  if (facts.blockers.length > 0) return facts.blockers;
  const targets = targetsOf(it);
  if (facts.problems.length === 0)
    return [
      finding.error('REPAIR-NOTHING', {
        en: 'These chunks no longer need repair.',
        zh: '这些 chunk 已无异常。',
      }),
    ];
  if (targets.length === 0 && facts.problems.every(({ cold }) => cold))
    return [
      finding.error('REPAIR-COLD', {
        en: 'Deck cannot apply this repair, because the selected chunks are in cold storage.',
        zh: '所选 chunk 位于冷存储，无法执行此修复。',
        remedy: coldExplanation,
      }),
    ];
  if (targets.length === 0)
    return [
      finding.error('REPAIR-UNSUITABLE', {
        en: 'Deck cannot apply this repair to the selected chunks. Possible reasons: the chunks’ state has changed since the last check, the chunks have no good replica, or no data node can store another replica',
        zh: '无法对所选 chunk 执行此修复。可能的原因：chunk 状态在上次检查后已变化、没有完好的副本，或没有数据节点可存放新副本',
        remedy: {
          en: 'Click “Check now” on the Replicas page to refresh the state of the chunks. Also make sure that the data nodes have enough free disk space.',
          zh: '请在“副本”页点击“立即检查”刷新 chunk 状态，并确认数据节点的磁盘空间充足。',
          targets: ['POST /clusters/{clusterId}/replicas/check'],
        },
      }),
    ];
  const skipped = new Set(input.chunkIds).size - targets.length;
  const note = finding.info('REPAIR-SKIPPED', {
    en: `Deck will skip ${counted(skipped, 'chunk')} that this repair cannot fix`,
    zh: `将跳过 ${skipped} 个不适用此修复的 chunk`,
  });
  return [...(isDestructive(input.repair) ? lossFindings(it, targets) : []), ...(skipped > 0 ? [note] : [])];
}

/** Applies one repair to chunks with bad replicas, and succeeds only once they are verified as healthy. */
export const repairReplicas: Operation<RepairInput, RepairFacts, RepairShown> = {
  kind: 'repair-replicas',
  policy: {
    effect: 'none',
    resumeAfter: ['none', 'start-stop'],
  },
  help: {
    summary: { en: 'Repair bad replicas', zh: '修复异常副本' },
    notes:
      '`chunkIds` lists the chunks to repair. If the replicas of a chunk have different row counts, set `keep` to the node that has the correct replica.',
  },
  example: { repair: 'copy', chunkIds: ['3f2b8c1e-5a47-4d09-9e61-7c0d2a6b4f18'] },
  outcome: {
    changes: { en: 'The replicas of the chosen chunks are repaired.', zh: '修复所选 chunk 的副本。' },
    back: {
      en: 'This cannot be undone. Only a table backup can bring back what a repair overwrites.',
      zh: '无法撤销。被修复覆盖的数据只能从库表备份恢复。',
    },
  },
  clientEffect: tableUsers,
  result: {
    text: { en: 'The repair of the replicas is complete.', zh: '副本修复已完成。' },
    links: [to.replicas],
  },
  family: 'replicas',
  actions: [copyGoodReplicas, correctMetadata, deleteBadReplicas, reportChunks, verifyRepair, saveReplicas],
  input: RepairInput,
  title({ cluster: { name }, input }) {
    const { en, zh } = repairTexts[input.repair].name;
    return { en: `Repair replicas of ${name}: ${en}`, zh: `修复 ${name} 的副本：${zh}` };
  },
  gatherFacts: repairFacts,
  validate,
  plan(it) {
    const { repair } = it.input;
    const targets = targetsOf(it);
    const args: RepairArgs = { ...storageOf(it.cluster), repair, targets };
    const saves = savesOf(it, targets).map(({ node, args: own }) => {
      const title = { en: `Save the replicas of ${node.alias}`, zh: `保存 ${node.alias} 的副本` };
      return {
        ...stepOn(node, saveReplicas, title, own, 30 * MINUTE),
        key: `${saveReplicas.name}@${node.alias}`,
      };
    });
    return [
      ...stageOf('save', { en: 'Save all replicas', zh: '保存所有副本' }, saves),
      ...[...procedures[repair], verify].map((planStage) => planStage(args)),
    ];
  },
  show(it) {
    const problems = new Map(it.facts.problems.map((problem) => [problem.id, problem]));
    return { chunks: targetsOf(it).map(({ id, keep }) => ({ ...(problems.get(id) as Problem), keep })) };
  },
};
