import 'server-only';
import { z } from 'zod';
import { inspectDirectory } from '@/lib/cluster/installations/marker';
import { hostOf } from '@/lib/cluster/installations/remote';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { CarryNodeArgs } from '@/lib/cluster/rollout/node-change-args';
import { lastRebuild } from '@/lib/cluster/storage/last-rebuild';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { digestOf } from '@/lib/core/hashes/digest';
import { counted } from '@/lib/core/text';
import { isReached } from '@/lib/inventory/hosts/check-hosts';
import { permanent } from '@/lib/operations/review/words';
import { db } from '@/lib/platform/db/client';
import { chunkState } from '@/lib/protocols/dolphindb/chunks';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import { isAfter, type Position, position } from '@/lib/runs/order';
import { to } from '@/lib/runs/result';
import { clusterStep, MINUTE, stepOn } from '@/lib/runs/steps';
import { storedPlan } from '@/lib/runs/stored-plan';
import { type Deletion, deleteCommand, deleteUnused, proveUnused } from '@/lib/safety/deletion/delete-unused';
import { nodeNamed } from '../disks/storage';
import {
  deletionStages,
  describeDeletion,
  diskAway,
  requireSeen,
  unseenCopies,
} from '../disks/unseen-copies';
import type { Operation } from '../operation';
import { disksToMount } from './move-disks';
import { moveNodeData } from './move-node-data';
import { foundOnLeader, mustRun } from './replicas';
import { asideOf, handedOf } from './transfer-directories';

const KIND = 'move-finalize';

const pathsLeft = (move: CarryNodeArgs) => handedOf(move).map((each) => asideOf(each, 'moved'));

interface OpenMove extends CarryNodeArgs {
  /** Its run also verified that the contents were the same after the move, and no host was lost since. */
  proven: boolean;
}

/** Returns the moves that are in effect but not finalized, so their old hosts still have a copy. */
export async function openMoves(clusterId: string): Promise<OpenMove[]> {
  const finalized = await db().run.findMany({
    where: { clusterId, kind: KIND, status: 'succeeded' },
    select: { plan: true, ...position, steps: { where: { status: 'skipped' }, select: { key: true } } },
  });
  const isFinalized = ({ alias, from }: CarryNodeArgs, move: Position): boolean =>
    finalized
      .filter((run) => !isAfter(move, run))
      .flatMap((run) =>
        stepsOf(storedPlan(run), deleteMoved).filter(
          ({ key }) => !run.steps.some((left) => left.key === key),
        ),
      )
      .some(({ args }) => args.alias === alias && args.from.hostId === from.hostId);
  const past = (stageKey: string) => ({
    steps: { some: { stageKey, status: { in: ['succeeded', 'skipped'] } } },
  });
  const runs = await db().run.findMany({
    where: {
      clusterId,
      kind: 'setup',
      AND: [past('carry'), past('record')],
    },
    select: { plan: true, status: true, ...position },
  });
  const rebuild = await lastRebuild(clusterId);
  return runs.flatMap((run) =>
    stepsOf(storedPlan(run), moveNodeData)
      .filter(({ args }) => !isFinalized(args, run))
      .map(({ args }) => ({
        ...args,
        proven: run.status === 'succeeded' && (!rebuild || isAfter(run, rebuild)),
      })),
  );
}

/** `remote` is absent unless the installation is still this cluster's. Another cluster's old copies have the same names. */
async function oldHost(
  ctx: ActionContext,
  move: CarryNodeArgs,
): Promise<{ remote?: HostContext; unseen: Finding[] }> {
  if (!ctx.step.hostId) return { unseen: [] };
  const remote = await hostOf(ctx);
  const found = await inspectDirectory(remote, move.from.dir);
  const isMarked = found.kind === 'marked';
  if (isMarked && found.marker.cluster.id !== ctx.clusterId) return { unseen: [] };
  if (!isMarked && (await disksToMount(remote, [move.from.dir])).length > 0)
    return { unseen: [diskAway(remote.conn.address, pathsLeft(move))] };
  return {
    ...(isMarked && { remote }),
    unseen: await unseenCopies(remote, pathsLeft(move), move.disks?.from),
  };
}

async function deletionOf({ clusterId }: ActionContext, move: CarryNodeArgs): Promise<Deletion> {
  const node = nodeNamed(await resolveCluster(clusterId), move.alias);
  const dirs = pathsLeft(move);
  return { hostId: move.from.hostId, dirs, frozen: dirs, peers: node ? [node.hostId] : [] };
}

/** Deletes a moved node's data from its old host. A step without a host only logs what remains there. */
export const deleteMoved: Action<CarryNodeArgs> = {
  name: 'delete-moved',
  impact: 'change',
  args: CarryNodeArgs,
  describe: (move, { hostId }) => ({
    commands: pathsLeft(move).map((path) => (hostId ? deleteCommand([path]) : shell`# ${path} stays`)),
  }),
  async preflight(ctx, move) {
    const { remote, unseen } = await oldHost(ctx, move);
    return [...unseen, ...(remote ? await proveUnused(remote, await deletionOf(ctx, move)) : [])];
  },
  async apply(ctx, move) {
    const { remote, unseen } = await oldHost(ctx, move);
    requireSeen(unseen);
    const location = `${move.from.address}: ${pathsLeft(move).join(', ')}`;
    if (!remote)
      return ctx.log({
        en: `Deck did not delete the old data (${location}), because the DolphinDB installation that holds it is unreachable or no longer belongs to this cluster`,
        zh: `未删除旧数据（${location}）：其所在的 DolphinDB 安装目录无法访问，或已不属于本集群`,
      });
    await deleteUnused(remote, await deletionOf(ctx, move));
    ctx.log({ en: `${location}: deleted`, zh: `${location}：已删除` });
  },
};

interface Facts {
  moves: (OpenMove & { reached: boolean })[];
  health: Finding[];
}

const unreached = (move: CarryNodeArgs) =>
  finding.warning('MOVE-HOST-SILENT', {
    en: `Deck cannot reach ${move.from.address}, so it cannot delete the old data of ${move.alias} there. Delete that data yourself`,
    zh: `Deck 无法连接 ${move.from.address}，${move.alias} 的旧数据将保留在该主机上，需手动删除`,
    accept: 'read',
    alias: move.alias,
    seen: pathsLeft(move).join('\n'),
  });

const doubtful = (alias: string, covers: string[]) =>
  finding.error('MOVE-LAST-COPY', {
    en: `The data that ${alias} left on its old host may be the only copy, because the move was not verified, the node has since been removed, or a host has been rebuilt. I confirm that I no longer need the data on the old host.`,
    zh: `${alias} 在迁移后已被移出集群、迁移未通过核对或此后重建过主机，因此原主机上的数据可能是仅存的一份。我确认不再需要原主机上的数据。`,
    accept: 'answer',
    covers,
    deletes: 'rows',
    alias,
  });

const incomplete = (count: number) =>
  finding.error('MOVE-INCOMPLETE', {
    en: `DolphinDB is still recovering ${counted(count, 'chunk')}. Until recovery has finished, keep the data that the moved nodes left on their old hosts`,
    zh: `当前有 ${count} 个 chunk 正在恢复。恢复完成前，请保留已迁移节点留在原主机上的旧数据`,
    accept: 'read',
  });

const Input = z.object({
  clusterId: z.string().max(64),
  alias: z.string().max(256).optional(),
  from: z.string().max(256).optional(),
});

/** Deletes the old copies of moved nodes. Every moved node must be running. */
export const finalizeMoves: Operation<z.infer<typeof Input>, Facts> = {
  kind: KIND,
  policy: { effect: 'none', resumeAfter: [] },
  help: {
    summary: {
      en: 'After moving nodes to other hosts, delete their data from the old hosts',
      zh: '迁移节点后，删除原主机上的数据',
    },
    notes: '`alias` limits this to one node, and `from` to the old host with that address.',
  },
  example: { alias: 'datanode1' },
  outcome: {
    changes: {
      en: 'The data that moved nodes left on their old hosts is deleted.',
      zh: '删除迁移节点留在原主机上的数据。',
    },
    back: permanent,
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The old copies of the moved nodes are deleted.', zh: '已迁移节点的旧数据已删除。' },
    links: [to.scaling],
    describe: describeDeletion,
  },
  family: 'disks',
  actions: [deleteMoved],
  input: Input,
  title: ({ cluster: { name } }) => ({ en: `Finalize the move of ${name}`, zh: `确认完成 ${name} 的迁移` }),
  async gatherFacts(cluster, { alias, from }) {
    const open = (await openMoves(cluster.id)).filter(
      (move) => (!alias || move.alias === alias) && (!from || move.from.address === from),
    );
    if (open.length === 0) return { moves: [], health: [] };
    const moved = cluster.spec.nodes.filter(({ alias }) => open.some((move) => move.alias === alias));
    return {
      moves: await Promise.all(
        open.map(async (move) => ({ ...move, reached: await isReached(move.from.hostId) })),
      ),
      health: await foundOnLeader(cluster, async (session, runs) => {
        const { incomplete: count } = await chunkState(session);
        return [
          ...moved.flatMap(({ alias }) => (runs(alias) ? [] : mustRun(alias))),
          ...(count > 0 ? [incomplete(count)] : []),
        ];
      }),
    };
  },
  validate({ cluster, facts: { moves, health } }) {
    if (moves.length === 0)
      return [
        finding.error('SETUP-NOTHING', {
          en: 'There is nothing to finalize. Finalizing deletes the data that moved nodes left on their old hosts, and no such data is waiting to be deleted.',
          zh: '没有需要确认完成的迁移：原主机上没有待删除的旧数据。',
        }),
      ];
    const locationsOf = (some: typeof moves): string[] =>
      some.flatMap((move) =>
        move.reached ? pathsLeft(move).map((path) => `${move.from.address}:${path}`) : [],
      );
    const locations = locationsOf(moves);
    const isIn = (alias: string) => cluster.spec.nodes.some((node) => node.alias === alias);
    const unsure = new Set(
      moves.flatMap(({ alias, reached, proven }) => (reached && !(proven && isIn(alias)) ? [alias] : [])),
    );
    const harm = finding.warning('MOVE-FINALIZE', {
      en: 'Deck will permanently delete the copies of data that the moved nodes left on their old hosts. The binaries, licence, configuration, logs and backups on those hosts are kept.',
      zh: 'Deck 将永久删除已迁移节点留在原主机上的旧数据。这些主机上的程序、授权许可、配置、日志和备份会保留。',
      accept: 'word',
      covers: [digestOf(locations)],
      deletes: 'copies',
      routine: true,
      seen: locations.join('\n'),
    });
    return [
      ...health,
      ...[...unsure].map((alias) =>
        doubtful(alias, locationsOf(moves.filter((move) => move.alias === alias))),
      ),
      ...moves.filter(({ reached }) => !reached).map(unreached),
      ...(locations.length > 0 ? [harm] : []),
    ];
  },
  plan({ facts }) {
    const steps = facts.moves.map(({ reached, proven: _, ...move }, at) => {
      const { alias, from } = move;
      const step = reached
        ? stepOn(
            from,
            deleteMoved,
            { en: `Delete the old copy of ${alias}`, zh: `删除 ${alias} 的旧数据` },
            move,
            30 * MINUTE,
          )
        : clusterStep(
            deleteMoved,
            { en: `Keep the old copy of ${alias}`, zh: `保留 ${alias} 的旧数据` },
            move,
            MINUTE,
          );
      return { ...step, key: `${deleteMoved.name}@${alias}/${at + 1}` };
    });
    return deletionStages(steps);
  },
};
