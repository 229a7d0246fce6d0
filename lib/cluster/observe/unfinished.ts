// Finds a cluster's unfinished operations. Each operation knows its own runs, so it registers a reader.
import 'server-only';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { isAfter, newestFirst, type Position } from '@/lib/runs/order';
import { policyOf, resumableAfter } from '@/lib/runs/policy';
import { activeStatuses } from '@/lib/runs/transitions';
import type { RunKind } from '@/lib/state/operation-table';
import type { ClusterState, Unfinished } from '@/lib/state/types';
import { activeRunOf } from './active-run';
import { describeRun, isStopped, restOfRestart } from './stopped-runs';

export interface UnfinishedReader {
  /** It is asked only if a run of this kind has not succeeded. */
  after?: RunKind;
  /** Contacts no host. */
  read(state: ClusterState): Promise<Unfinished[]>;
  /** Asks the hosts whether someone has finished the operation without Deck, and keeps the answer for `read`. */
  refresh?(clusterId: string): Promise<void>;
}

const registered = () =>
  singleton('unfinished-readers', (): { readers: UnfinishedReader[] } => ({ readers: [] }));

export function registerReaders(readers: UnfinishedReader[]): void {
  registered().readers = readers;
}

export const allAliases = ({ nodes }: ClusterState): string[] => nodes.map(({ alias }) => alias);

/** The newest run of one kind and status. */
interface Newest extends Position {
  kind: string;
  status: string;
}

/** A failed backup or check leaves nothing half done, and a newer run has taken over from an older one. */
function isLeftOpen(run: Newest, all: Newest[]): boolean {
  const { kind, status } = run;
  const { effect, hasOwnRecord } = policyOf(kind);
  if (!isStopped(status) || effect === 'none' || hasOwnRecord) return false;
  const harmless = resumableAfter(kind).filter((each) => each !== kind);
  // `describeRun` has the last word on these.
  const mayBeSpared = (other: string): boolean =>
    other !== kind && (status === 'paused' || policyOf(other).spares !== undefined);
  return all.every(
    (other) => !isAfter(other, run) || harmless.includes(other.kind) || mayBeSpared(other.kind),
  );
}

async function stoppedRuns(state: ClusterState, all: Newest[], known: Unfinished[]): Promise<Unfinished[]> {
  const OR = all.filter((each) => isLeftOpen(each, all) && !known.some(({ run }) => run?.kind === each.kind));
  if (OR.length === 0) return [];
  const rows = await db().run.findMany({
    where: { clusterId: state.clusterId, OR, steps: { some: { attempt: { gt: 0 } } } },
    select: { id: true },
    orderBy: newestFirst,
  });
  const runs = await Promise.all(rows.map(({ id }) => describeRun(state, id)));
  const open: Unfinished[] = [];
  for (const each of runs) {
    const repeat = each.run?.resumable ? undefined : await restOfRestart(state, each.run);
    if (each.run?.resumable || repeat)
      open.push({ kind: 'run', ...each, holds: [], exits: { ...(repeat && { repeat }) } });
  }
  return open;
}

/** Loads no plan unless a run is active or has stopped partway. */
export async function readRuns(state: ClusterState): Promise<Pick<ClusterState, 'unfinished' | 'activeRun'>> {
  const { clusterId } = state;
  const groups = await db().run.groupBy({
    by: ['kind', 'status', 'clockResets'],
    where: { clusterId },
    _max: { createdAt: true },
  });
  const all = groups.flatMap(({ _max: { createdAt }, ...group }) =>
    createdAt ? { ...group, createdAt } : [],
  );
  const due = registered().readers.filter(
    ({ after }) => !after || all.some(({ kind, status }) => kind === after && status !== 'succeeded'),
  );
  const known = (await Promise.all(due.map((reader) => reader.read(state)))).flat();
  const isActive = all.some(({ status }) => activeStatuses.some((each) => each === status));
  const activeRun = isActive ? await activeRunOf(state) : undefined;
  return {
    unfinished: [...state.unfinished, ...known, ...(await stoppedRuns(state, all, known))],
    ...(activeRun && { activeRun }),
  };
}

/** Notices operations that were finished by hand. It contacts hosts only while such an operation is open. */
export async function refreshUnfinished(clusterId: string): Promise<void> {
  for (const { refresh } of registered().readers) await refresh?.(clusterId);
}
