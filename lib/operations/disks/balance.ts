import { watchBacklog } from '@/lib/core/async/progress';
import 'server-only';
import { z } from 'zod';
import { ControllersArgs } from '@/lib/cluster/installations/args';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { onProvenLeader } from '@/lib/cluster/installations/sessions/leader';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { OnNode } from '@/lib/cluster/storage/move';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { counted } from '@/lib/core/text';
import { hasColdVolumes } from '@/lib/core/topology/replicas';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import type { Case, Operation } from '@/lib/operations/operation';
import { copying } from '@/lib/operations/review/words';
import { recoveryFailures, recoveryTasks } from '@/lib/protocols/dolphindb/chunks';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { coldAmong } from '@/lib/protocols/dolphindb/read-only-chunks';
import { type LocalChunk, listChunks, localChunks } from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { balanceWithinNode, type VolumeMove } from '@/lib/protocols/dolphindb/volumes';
import type { Action } from '@/lib/runs/action';
import { to } from '@/lib/runs/result';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import { noVolumes } from './findings';
import { type Blocked, blockedBy, nodeNamed } from './storage';

const Input = OnNode.extend({
  /** Chunks written more recently stay. The server's default is 7. */
  olderThanDays: z.number().min(0).max(36_500).optional(),
});
type Input = z.infer<typeof Input>;
type Facts = Blocked | { node: NodeArgs; moves: VolumeMove[]; days: number | undefined };

const Args = ControllersArgs.extend({
  node: NodeArgs,
  days: z.number().optional(),
  isTiered: z.boolean().optional(),
});

/** Each poll scans the server's tasks or chunks. */
const POLL_MS = 10_000;
/** One script cannot name more chunks. */
const MOST_NAMED = 2000;

const notMoved = (left: number, seen: string): AppError =>
  new AppError('DISK-BALANCE-LEFT', {
    en: `${counted(left, 'chunk')} did not move. DolphinDB cannot move a chunk while it is being written.`,
    zh: `有 ${left} 个 chunk 未迁移。DolphinDB 无法迁移正在写入的 chunk。`,
    seen,
    remedy: {
      en: 'Resume the run when there are fewer writes. The chunks remain usable where they are.',
      zh: '请在写入较少时继续执行任务。这些 chunk 在原位置仍可正常使用。',
    },
  });

/** DolphinDB does not move cold chunks, whatever its plan lists. */
async function withoutCold(session: DdbSession, moves: VolumeMove[]): Promise<VolumeMove[]> {
  if (moves.length === 0) return moves;
  const ids = moves.length > MOST_NAMED ? undefined : moves.map(({ id }) => id);
  const cold = await coldAmong(session, await listChunks(session, ids));
  return moves.filter(({ id }) => !cold.has(id));
}

export const balanceChunks: Action<z.infer<typeof Args>> = {
  name: 'balance-volumes',
  impact: 'disruptive',
  pausableAfterMs: 0,
  args: Args,
  describe: ({ node, days }) => ({
    commands: [
      shell`# on the leader: rebalanceChunksWithinDataNode("${node.alias}", true${days === undefined ? '' : `, ${days}`})`,
      '# wait until getRecoveryTaskStatus() has no open task, and getChunksMeta() shows the new paths',
    ],
  }),
  async apply(ctx, { clusterId, controllers, node, days, isTiered }) {
    const ask = <T>(work: (session: DdbSession) => Promise<T>): Promise<T> =>
      onLeaderInRun(ctx, clusterId, controllers, work);
    const idle = (): Promise<unknown> => {
      const noteLeft = watchBacklog();
      const isIdle = async (): Promise<true | undefined> => {
        const tasks = await ask((session) => recoveryTasks(session));
        noteLeft(tasks);
        return tasks === 0 || undefined;
      };
      return poll(ctx, deadlineOf(ctx), isIdle, POLL_MS);
    };
    const chunks = async (): Promise<Map<string, LocalChunk>> =>
      onNode(node, await consoleAccount(clusterId, [node]), MINUTE, (session) => localChunks(session));
    // The tasks of an earlier attempt may still run.
    await idle();
    const before = await chunks();
    const moves = await ask((session) => balanceWithinNode(session, node.alias, true, days));
    // A standalone server may not list its tasks, so only a long standstill shows that they have ended.
    const patience = (holdsMetadata(node) ? 10 : 0.5) * MINUTE;
    let left = moves.length;
    let cold = 0;
    let changedAt = performance.now();
    const hasEnded = async (): Promise<true | undefined> => {
      await idle();
      const now = await chunks();
      const unmoved = moves.filter(({ id }) => now.has(id) && now.get(id)?.path === before.get(id)?.path);
      const { length } = isTiered ? await ask((session) => withoutCold(session, unmoved)) : unmoved;
      cold = unmoved.length - length;
      if (length < left) changedAt = performance.now();
      left = length;
      ctx.progress(moves.length - left, moves.length, 'chunks');
      return left === 0 || performance.now() - changedAt > patience || undefined;
    };
    await poll(ctx, deadlineOf(ctx), hasEnded, POLL_MS);
    if (left > 0) throw notMoved(left, holdsMetadata(node) ? '' : (await ask(recoveryFailures)).join('\n'));
    const moved = moves.length - cold;
    ctx.log({ en: `moved ${counted(moved, 'chunk')}`, zh: `已迁移 ${moved} 个 chunk` });
  },
};

const noAge = finding.error('DISK-BALANCE-AGE', {
  en: 'This version of DolphinDB cannot choose chunks by their age.',
  zh: '该版本的 DolphinDB 不能按写入时间筛选 chunk。',
  remedy: {
    en: 'Use the server’s default (no olderThanDays).',
    zh: '请使用服务器默认值（不指定 olderThanDays）。',
  },
});

async function gatherFacts(cluster: ResolvedCluster, { alias, olderThanDays }: Input): Promise<Facts> {
  const node = nodeNamed(cluster, alias);
  if (!node || !holdsData(node)) return { blockers: [noVolumes(alias)] };
  const controllers = controllersOf(cluster);
  const moves = await onProvenLeader(
    controllers,
    await consoleAccount(cluster.id, controllers),
    async (session) => {
      const planned = await balanceWithinNode(session, alias, false, olderThanDays);
      return hasColdVolumes(cluster.spec) ? withoutCold(session, planned) : planned;
    },
    { timeoutMs: 10_000, electionMs: 3000 },
  ).catch((error: unknown) => {
    if (
      olderThanDays === undefined ||
      !isDdbError(error, 'DDB-ERROR') ||
      !/argument\(s\)/.test(error.detail.seen ?? '')
    )
      throw error;
  });
  if (moves) return { node, moves, days: olderThanDays };
  // The manuals of servers without this argument name no age limit.
  return olderThanDays === 0 ? gatherFacts(cluster, { clusterId: cluster.id, alias }) : { blockers: [noAge] };
}

function validate({ facts, input: { alias } }: Case<Input, Facts>): Finding[] {
  if ('blockers' in facts) return facts.blockers;
  const routes = [...groupBy(facts.moves, ({ from, to }) => `${from} → ${to}`)];
  if (routes.length === 0)
    return [
      finding.error('DISK-BALANCED', {
        en: `DolphinDB finds no chunk to move between the volumes of ${alias}.`,
        zh: `DolphinDB 未发现需要在 ${alias} 的数据卷之间迁移的 chunk。`,
        remedy: {
          en: 'The node needs volumes on at least two disks. By default, chunks written in the last 7 days stay; lower the age (olderThanDays) to include them.',
          zh: '节点的数据卷须位于至少两块磁盘上。默认不迁移最近 7 天写入过的 chunk；如需包含，请调低天数（olderThanDays）。',
        },
      }),
    ];
  return [
    finding.warning('DISK-BALANCE', {
      en: 'Writes to a chunk and long queries can fail while it moves.',
      zh: 'chunk 迁移期间，对它的写入以及耗时较长的查询可能失败。',
      seen: routes.map(([route, { length }]) => `${route}: ${length}`).join('\n'),
      accept: 'read',
      routine: true,
      remedy: { en: 'Choose a quiet time.', zh: '请选择业务空闲时段。' },
    }),
  ];
}

/** Has DolphinDB even out the chunks on a data node's volumes. */
export const balanceVolumes: Operation<Input, Facts> = {
  kind: 'balance-volumes',
  policy: { effect: 'none', resumeAfter: ['none', 'start-stop'] },
  help: {
    summary: { en: 'Even out the volumes of a data node', zh: '均衡数据节点的各数据卷' },
    notes: 'Chunks written in the last `olderThanDays` days stay. The server’s default is 7.',
  },
  example: { alias: 'datanode1' },
  outcome: {
    changes: { en: 'Chunks move between the node’s volumes.', zh: '在节点的数据卷之间迁移 chunk。' },
    back: {
      en: 'None is needed. If you cancel, DolphinDB still finishes the moves.',
      zh: '无需回退。即使取消任务，DolphinDB 也会完成迁移。',
    },
  },
  clientEffect: copying,
  result: { text: { en: 'The volumes are balanced.', zh: '存储卷已平衡。' }, links: [to.overview] },
  family: 'replicas',
  actions: [balanceChunks],
  input: Input,
  title: ({ cluster: { name }, input: { alias } }) => ({
    en: `Even out the volumes of ${alias} (${name})`,
    zh: `均衡 ${alias} 的数据卷（${name}）`,
  }),
  gatherFacts: (cluster, input) => gatherFacts(cluster, input).catch(blockedBy),
  validate,
  summary: ({ facts }) =>
    'moves' in facts
      ? {
          changes: {
            en: `DolphinDB moves ${counted(facts.moves.length, 'chunk')} between the volumes of ${facts.node.alias}.`,
            zh: `DolphinDB 将在 ${facts.node.alias} 的数据卷之间迁移 ${facts.moves.length} 个 chunk。`,
          },
        }
      : {},
  plan({ cluster, facts }) {
    if ('blockers' in facts) return [];
    const { days } = facts;
    const known = { clusterId: cluster.id, controllers: controllersOf(cluster) };
    const args = {
      ...known,
      node: facts.node,
      ...(days !== undefined && { days }),
      ...(hasColdVolumes(cluster.spec) && { isTiered: true }),
    };
    const title = { en: 'Move chunks between the volumes', zh: '在数据卷之间迁移 chunk' };
    return [clusterStage(balanceChunks, title, args, 24 * 60 * MINUTE)];
  },
};
