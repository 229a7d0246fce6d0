import { z } from 'zod';
import { AppError } from '@/lib/core/errors/errors';
import { destinationOf, type Placement } from '@/lib/core/topology/replicas';
import { isGood, isSettled, isSource, repairsOf } from '@/lib/operations/replicas/health/diagnose';
import { problemsIn, Storage, takeSnapshot } from '@/lib/operations/replicas/health/snapshot';
import {
  type Problem,
  problemKinds,
  type RepairKind,
  repairKinds,
} from '@/lib/operations/replicas/health/types';
import { requireAllDataNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { CHUNK_ID } from '@/lib/protocols/dolphindb/replicas';
import { describeProblem } from './verify';

/** A chunk to repair, as the review showed it. */
const ChunkToRepair = z.object({
  id: z.string().regex(CHUNK_ID),
  path: z.string(),
  kind: z.enum(problemKinds),
  /** The node whose replica the others follow. Absent if there is none. */
  keep: z.string().optional(),
  /** The nodes that report, lose their replica or get a new one. */
  nodes: z.array(z.string()),
  /** The versions of the replicas that the repair overwrites or builds on. They must not have changed when it runs. */
  versions: z.record(z.string(), z.number().int()),
});
export type ChunkToRepair = z.infer<typeof ChunkToRepair>;

export const RepairArgs = Storage.extend({ repair: z.enum(repairKinds), targets: z.array(ChunkToRepair) });
export type RepairArgs = z.infer<typeof RepairArgs>;

/** Returns the nodes for a chunk's missing replicas. */
function destinations({ path, replicas }: Problem, placements: Placement[], full: string[]): string[] {
  const holders = replicas.map(({ alias }) => alias);
  for (const placement of placements) {
    const held = placement.groups.filter((group) =>
      group.some(({ alias }) => holders.includes(alias)),
    ).length;
    for (let count = held; count < placement.copies; count++) {
      const to = destinationOf({ path, holders }, placement, full);
      if (to) holders.push(to);
    }
  }
  return holders.slice(replicas.length);
}

interface Choice {
  repair: RepairKind;
  /** The user's choice among replicas that differ. */
  keep?: string | undefined;
  placements: Placement[];
  /** Nodes without disk space for a replica. */
  full: string[];
}

/** Returns what a repair does to one chunk, or undefined if it has no replica to build on or no node to copy to. Pure. */
export function targetOf(
  problem: Problem,
  { repair, keep, placements, full }: Choice,
): ChunkToRepair | undefined {
  const { id, path, kind, replicas } = problem;
  const target = (kept: string | undefined, nodes: string[], fixed: typeof replicas = []): ChunkToRepair => ({
    id,
    path,
    kind,
    nodes,
    ...(kept && { keep: kept }),
    versions: Object.fromEntries(fixed.map(({ alias, version }) => [alias, version])),
  });
  const aliases = (some: typeof replicas) => some.map(({ alias }) => alias);
  const settled = replicas.filter(isSettled);
  if (repair === 'forget') return target(undefined, []);
  if (repair === 'report')
    return target(
      undefined,
      kind === 'lost'
        ? placements.flatMap(({ groups }) => groups.flat().map(({ alias }) => alias))
        : aliases(replicas),
    );
  if (repair === 'copy') {
    const nodes = destinations(problem, placements, full);
    const source = settled[0] ?? replicas.find(isSource);
    return source && nodes.length > 0 ? target(source.alias, nodes) : undefined;
  }
  if (repair === 'recopy') {
    const kept =
      keep !== undefined || kind === 'different' ? settled.find(({ alias }) => alias === keep) : settled[0];
    const bad = replicas.filter((each) =>
      kind === 'different' ? each.rows !== kept?.rows : !isGood(each) && each.state !== 'unlisted',
    );
    // A corrupted replica may keep receiving writes, which the good replica also receives.
    return (
      kept &&
      target(
        kept.alias,
        aliases(bad),
        bad.filter(({ state }) => state !== 'corrupted' && state !== 'absent'),
      )
    );
  }
  const usable = replicas.filter(({ state }) => state !== 'corrupted' && state !== 'absent');
  const [newest] = usable.toSorted((a, b) => b.version - a.version || (b.rows ?? 0) - (a.rows ?? 0));
  return newest && target(newest.alias, aliases(usable), usable);
}

/** Returns whether a chunk still has the problem that the user reviewed, so that the repair destroys nothing else. Pure. */
export function isAsReviewed(target: ChunkToRepair, problem: Problem, repair: RepairKind): boolean {
  const replicaOn = (alias: string | undefined) => problem.replicas.find((each) => each.alias === alias);
  const kept = replicaOn(target.keep);
  const isKept = repair === 'forget' || (kept !== undefined && (repair !== 'recopy' || isSettled(kept)));
  const isUnchanged = Object.entries(target.versions).every(
    ([alias, version]) => (replicaOn(alias)?.version ?? version) === version,
  );
  const hasTurnedCold = problem.cold && !repairsOf(problem).includes(repair);
  return !hasTurnedCold && problem.kind === target.kind && isKept && isUnchanged;
}

/**
 * Returns the targets that still need the repair, with their current problems. `isPending` excludes those already
 * repaired. Throws REPAIR-CHANGED if one has changed in another way, and as `requireAllDataNodes`.
 */
export async function pendingTargets(
  args: RepairArgs,
  isPending: (target: ChunkToRepair, problem: Problem) => boolean,
): Promise<{ target: ChunkToRepair; problem: Problem }[]> {
  await requireAllDataNodes(args);
  const snapshot = await takeSnapshot(
    args,
    args.targets.map(({ id }) => id),
  );
  const problems = new Map((await problemsIn(args, snapshot)).map((problem) => [problem.id, problem]));
  const pending = args.targets.flatMap((target) => {
    const problem = problems.get(target.id);
    return problem && isPending(target, problem) ? [{ target, problem }] : [];
  });
  const changed = pending.filter(({ target, problem }) => !isAsReviewed(target, problem, args.repair));
  if (changed.length === 0 && snapshot.offline.length + snapshot.unknown.length === 0) return pending;
  throw new AppError('REPAIR-CHANGED', {
    en: 'The replicas have changed since you reviewed the repair, so Deck stopped the repair without overwriting them.',
    zh: '副本状态在您预览之后发生了变化，Deck 已停止修复，未覆盖这些副本。',
    seen: [
      ...snapshot.offline.map((alias) => `${alias}: offline`),
      ...changed.slice(0, 5).map(({ problem }) => describeProblem(problem)),
    ].join('\n'),
    remedy: {
      en: 'Stop all clients that write to the affected partitions, and start any stopped data nodes. Then go to Replicas on the Data tab and review the repair again.',
      zh: '请停止写入并启动已停止的数据节点，然后在“数据”页的“副本”中重新预览修复。',
      targets: ['page replicas'],
    },
  });
}
