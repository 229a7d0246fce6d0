import 'server-only';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import type { WaitView } from './view';

interface LiveWait {
  runId: string;
  view: WaitView;
  skip(): void;
}

/** A wait that failed in `attempt`, or was skipped for it. */
export interface StoredWait {
  view: WaitView;
  attempt: number;
  /** It was skipped after it had ended the previous attempt. */
  afterFailure?: boolean;
}

export const WAIT_PREFIX = 'wait:';

/** The waits in progress. Like running steps, they last only as long as the process. */
export const liveWaits = (): Set<LiveWait> => singleton('run-waits', () => new Set<LiveWait>());

export const observationName = ({ view, attempt }: StoredWait): string =>
  `${WAIT_PREFIX}${attempt}:${view.state === 'skipped' && !view.skippedBy ? 'waived' : view.state}:${view.id}`;

export async function storedWaits(runId: string): Promise<StoredWait[]> {
  const where = { runId, name: { startsWith: WAIT_PREFIX } };
  const rows = await db().runObservation.findMany({ where, orderBy: { name: 'asc' } });
  return rows.map(({ value }) => value as unknown as StoredWait);
}

/**
 * Returns the waits that an attempt skips. A later attempt waits again, because the cluster may have changed.
 * Skipping a failed wait keeps the skips that led up to it, or two waits of one step would fail in turn for ever.
 */
export function skipsIn(stored: StoredWait[], attempt: number): WaitView[] {
  // Skips by a waiver are left out, because a waiver applies only while the check cannot tell.
  const own = stored.filter((each) => each.attempt === attempt && each.view.skippedBy !== undefined);
  const kept = own.some(({ afterFailure }) => afterFailure) ? skipsIn(stored, attempt - 1) : [];
  return [...kept, ...own.map(({ view }) => view)];
}

/** Returns the waits that were skipped, those in progress, and those that stand in the way of a resume. */
export async function waitsOf(runId: string, attempt: number, canResume: boolean): Promise<WaitView[]> {
  const stored = await storedWaits(runId);
  const next = skipsIn(stored, attempt + 1).map(({ id }) => id);
  const isOpen = (each: StoredWait): boolean =>
    canResume && each.attempt === attempt && !next.includes(each.view.id);
  const all = [
    ...stored.filter((each) => each.view.state === 'skipped' || isOpen(each)),
    ...[...liveWaits()].filter((each) => each.runId === runId),
  ];
  return [...new Map(all.map(({ view }) => [`${view.state}:${view.id}`, { ...view }])).values()];
}
