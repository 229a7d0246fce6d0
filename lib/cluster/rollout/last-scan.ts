// Passes a slow scan of the leader's chunks on to the next check of a run that needs the same facts (ADR 086).
import type { NodeArgs } from '@/lib/cluster/records/node';
import { singleton } from '@/lib/core/singleton';
import type { ChunkTally, Outage } from '@/lib/protocols/dolphindb/chunks';
import { isInContact, type LeaderView } from '@/lib/protocols/dolphindb/leader';
import { SLOW_MS } from '@/lib/protocols/dolphindb/scan-time';
import type { ActionContext } from '@/lib/runs/action';

/** The check right before a stop accepts a scan for this part of its duration, and no longer than `LATEST_MS`. */
const FRESH_PART = 0.25;
const LATEST_MS = 5000;

export interface Scan {
  /** The controllers' reports before it began. */
  view: LeaderView;
  tally: ChunkTally;
  /** As `performance.now()`. */
  began: number;
  ended: number;
}

interface Kept {
  scan: Scan;
  /** Everything that must be unchanged for the scan to apply. */
  terms: string;
}

type Run = Pick<ActionContext, 'clusterId' | 'runId'>;

const kept = (): Map<string, Kept> => singleton('last-scans', () => new Map<string, Kept>());

export const durationOf = ({ began, ended }: Scan): number => ended - began;

export const onlineData = ({ nodes }: LeaderView): string[] =>
  nodes.flatMap(({ alias, role, online }) => (online && role === 'datanode' ? alias : []));

export const membershipKey = (view: LeaderView): string =>
  JSON.stringify([view.leader?.alias, view.controllers.map(isInContact), onlineData(view).sort()]);

/** Returns what a scan must count for the stop of these nodes. */
export function outagesOf(leaving: NodeArgs[], view: LeaderView): Outage[] {
  const away = leaving.flatMap(({ alias, role }) => (role === 'datanode' ? alias : []));
  return away.length > 0 ? [{ away, online: onlineData(view) }] : [];
}

const scanKey = ({ runId }: Run, leaving: NodeArgs[], view: LeaderView): string =>
  JSON.stringify([runId, leaving.map(({ alias }) => alias), membershipKey(view)]);

/** Offers a scan that has just ended to the next check for the stop of these nodes. A quick one is simply repeated. */
export function keepScan(run: Run, leaving: NodeArgs[], scan: Scan): void {
  if (durationOf(scan) < SLOW_MS) dropScan(run);
  else kept().set(run.clusterId, { scan, terms: scanKey(run, leaving, scan.view) });
}

/** Call before every stop and start, because they make the scan out of date. */
export const dropScan = ({ clusterId }: Run): void => void kept().delete(clusterId);

/** Returns the offered scan, once, if it still applies. `isLast` means that no further scan precedes the stop. */
export function takeScan(run: Run, leaving: NodeArgs[], view: LeaderView, isLast: boolean): Scan | undefined {
  const last = kept().get(run.clusterId);
  dropScan(run);
  if (last?.terms !== scanKey(run, leaving, view)) return undefined;
  const { scan } = last;
  const limitMs = isLast ? Math.min(durationOf(scan) * FRESH_PART, LATEST_MS) : durationOf(scan);
  return performance.now() - scan.ended <= limitMs ? scan : undefined;
}
