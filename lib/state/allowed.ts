// What is allowed? Applies the operation table to a state. An empty list of refusals means "allowed".
import type { Finding } from '@/lib/core/findings/finding';
import { joinTexts } from '@/lib/core/text';
import { laneOf, rowOf } from './operation-table';
import { faultRefusals, hostRefusals, leaderRefusals } from './refusals/faults';
import { holdsAgainst, hostsToStart, maintenanceRefusals } from './refusals/holds';
import { layoutRefusals } from './refusals/layout';
import { busy, heldByRun, notResumable, stillPaused } from './refusals/messages';
import { destroyed, heldBy, type WayName, waysRemedy } from './refusals/unfinished';
import { type Request, scopeOf } from './scope';
import type { ClusterState, StoppedRun, Unfinished } from './types';

export { skippedHosts } from './scope';

/** Returns what a long run has against a start beside it. */
export function besideRefusals(state: ClusterState, request: Request): Finding[] {
  const { title, holds } = state.activeRun ?? {};
  if (!title || !holds || !rowOf(request.operation).joinsLongRuns) return [];
  const { starts, stops = [] } = scopeOf(state, request);
  const held = [...starts.flatMap(({ alias }) => (holds.includes(alias) ? alias : [])), ...stops];
  return held.length > 0 ? [heldByRun(title, [...new Set(held)])] : [];
}

/** The engine enforces the same when a run is queued. */
function busyRefusals(state: ClusterState, request: Request): Finding[] {
  const { activeRun } = state;
  const { operation } = request;
  if (!activeRun) return [];
  if (rowOf(operation).joinsLongRuns && activeRun.holds) return besideRefusals(state, request);
  const lanes = [laneOf(operation), laneOf(activeRun.kind)];
  const mayOverlap = lanes[0] !== lanes[1] && (lanes.includes('auxiliary') || !lanes.includes('exclusive'));
  return mayOverlap ? [] : [busy(activeRun.title)];
}

/** Returns what an unfinished operation or a maintenance has against a request. It needs only Deck's records. */
export function holdRefusals(state: ClusterState, request: Request, explain = explained): Finding[] {
  const closesPaused =
    request.operation === 'upgrade-end' &&
    state.unfinished.some(({ kind, run }) => kind === 'upgrade' && run?.status === 'paused');
  return [
    ...holdsAgainst(state, request).map((open) => explain(open, state)),
    ...(closesPaused ? [stillPaused] : []),
    ...maintenanceRefusals(state, hostsToStart(request, scopeOf(state, request))),
  ];
}

function allRefusals(state: ClusterState, request: Request, explain: typeof explained): Finding[] {
  return [
    ...layoutRefusals(state, request.operation),
    ...holdRefusals(state, request, explain),
    ...busyRefusals(state, request),
    ...faultRefusals(state, request),
  ];
}

export const refusalsOf = (state: ClusterState, request: Request): Finding[] =>
  allRefusals(state, request, explained);

export function resumeRefusals(state: ClusterState, run: StoppedRun): Finding[] {
  const { during, needsLeader } = rowOf(run.kind);
  const isDestroyed = state.unfinished.some(({ kind }) => kind === 'destroy' && !during.includes(kind));
  return [
    ...(isDestroyed ? [destroyed] : []),
    ...busyRefusals(state, { operation: run.kind, input: {} }),
    ...(run.resumable ? [] : [notResumable]),
    ...maintenanceRefusals(state, run.startsOn ?? []),
    ...hostRefusals(state, { operation: run.kind, input: {} }, run.needsHosts),
    // A run that starts nodes may have stopped the leader itself.
    ...leaderRefusals(state, needsLeader && !rowOf(run.kind).starts),
  ];
}

/** Returns each way out of an unfinished operation with what stands against it, the best way first. */
function judgeWays(state: ClusterState, { run, exits }: Unfinished): { way: WayName; refusals: Finding[] }[] {
  return [
    ...(run?.resumable ? [{ way: 'resume' as const, refusals: resumeRefusals(state, run) }] : []),
    ...(['finish', 'repeat', 'revert', 'close'] as const).flatMap((way) => {
      const request = exits[way];
      return request ? { way, refusals: allRefusals(state, request, heldBy) } : [];
    }),
  ];
}

/** Returns the ways out of an unfinished operation that are allowed now. */
export const waysOut = (state: ClusterState, open: Unfinished): WayName[] =>
  judgeWays(state, open).flatMap(({ way, refusals }) => (refusals.length === 0 ? way : []));

/** Returns the refusal for an unfinished operation, with a remedy that works in this state. */
function explained(open: Unfinished, state: ClusterState): Finding {
  const refusal = heldBy(open);
  if (open.kind === 'destroy') return refusal;
  const ways = waysOut(state, open);
  if (ways.some((way) => way !== 'close')) return { ...refusal, remedy: waysRemedy(open, ways) };
  const [obstacle] = state.activeRun
    ? [busy(state.activeRun.title)]
    : (judgeWays(state, open)[0]?.refusals ?? []);
  if (!obstacle?.remedy) return refusal;
  const remedy = ways.includes('close')
    ? joinTexts(obstacle.remedy, {
        en: 'If the host is permanently lost, choose “Close upgrade without rollback…” on the Maintenance → Upgrade page.',
        zh: '若主机已永久丢失，请在“运维 → 升级”页选择“强制结束…”。',
        targets: ['operation upgrade-end', 'page upgrade'],
      })
    : obstacle.remedy;
  return { ...refusal, remedy };
}
