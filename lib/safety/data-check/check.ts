import 'server-only';
import { poll } from '@/lib/cluster/installations/wait';
import { controllersOf, dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { confirmRestarts } from '@/lib/cluster/revisions/restart-marks';
import { keepScan } from '@/lib/cluster/rollout/last-scan';
import { nodesScannedFor } from '@/lib/cluster/rollout/round-steps';
import { withWaivers } from '@/lib/core/findings/cannot-tell-findings';
import { type Finding, isQuestion } from '@/lib/core/findings/finding';
import { counted, type Text } from '@/lib/core/text';
import { totalOf } from '@/lib/protocols/dolphindb/chunk-census';
import { acceptedFor } from '@/lib/runs/accepted';
import type { ActionContext } from '@/lib/runs/action';
import type { PlanStep } from '@/lib/runs/plan';
import { openFindings, requireAccepted } from '@/lib/runs/rules';
import { stopScope } from '@/lib/runs/stop';
import { waiversOf } from '@/lib/runs/waivers';
import { type CensusScope, notRunning, takeCensus } from './census';
import { type Comparison, compare, mayPass, readsAfter } from './compare';
import { asWarning, settingsNotApplied, settingsUnconfirmed } from './findings';
import { lastKnown, remember } from './last-known';
import { holdsState, type Round } from './rounds';
import { baselineOf, resultOf, saveBaseline, saveResult } from './store';
import type { Census, Recount } from './types';

/** A node that hangs must not hold up its own restart, or the review of a resume. */
const BRIEF_MS = 60_000;
/** In a run, each call has a deadline, so the check lasts only while the nodes keep answering. */
const FULL_MS = Number.POSITIVE_INFINITY;
/** How long one census reads tables. */
const READ_MS = 20_000;
/** Longer than an election and the nodes' next heartbeat. */
const SETTLE_MS = 30_000;
/** Nodes and leader are not counted at the same instant, so a difference has to show this often. */
const SIGHTINGS = 3;

const aliasesOf = (nodes: NodeArgs[]): string[] => nodes.filter(holdsState).map(({ alias }) => alias);

async function countWithin(
  ctx: ActionContext,
  ms: number,
  scope: Omit<CensusScope, 'signal' | 'readMs'>,
): Promise<Recount> {
  const { signal, run, end } = stopScope(ctx.signal, ms);
  const census = await run(() => takeCensus({ ...scope, readMs: READ_MS, signal })).finally(end);
  ctx.signal.throwIfAborted();
  return census;
}

/** Lets the check of this gate or recovery wait use the leader's scan. */
function sharedWith(ctx: ActionContext, step: PlanStep | undefined): CensusScope['next'] {
  const leaving = nodesScannedFor(step);
  return leaving && { leaving, offer: (scan) => keepScan(ctx, leaving, scan) };
}

function nodesOf({ nodes }: Census, aliases: string[], atStop: boolean): Census['nodes'] {
  const own = Object.entries(nodes).filter(([alias]) => aliases.includes(alias));
  return Object.fromEntries(own.map(([alias, node]) => [alias, { ...node, atStop }]));
}

/** Counts the data before a round's stop. For nodes that are already down, what Deck last knew applies. */
export async function noteBeforeStop(ctx: ActionContext, round: Round): Promise<void> {
  const cluster = await resolveCluster(ctx.clusterId);
  const aliases = aliasesOf(round.downtime?.nodes ?? []);
  const known = await lastKnown(cluster.id, [...aliases, ...aliasesOf(round.returned)]);
  const now = await countWithin(ctx, round.rewinds ? 5 * BRIEF_MS : BRIEF_MS, {
    cluster,
    aliases,
    allTables: round.rewinds,
    known,
    next: sharedWith(ctx, round.downtime?.gate),
  });
  const atStop = controllersOf(cluster).every(({ alias }) => aliases.includes(alias));
  const catalogue = known.catalogue?.missed ? known.catalogue : now.catalogue && { ...now.catalogue, atStop };
  const nodes = nodesOf(
    now,
    aliases.filter((alias) => !known.nodes[alias]?.missed),
    true,
  );
  const reads = readsAfter(known.reads, now);
  await remember(ctx, { catalogue, nodes, reads: reads && { ...reads, atStop }, failures: [] });
  await saveBaseline(ctx.runId, round, {
    catalogue: catalogue ?? known.catalogue,
    nodes: { ...known.nodes, ...nodes },
    reads: reads ? { ...reads, atStop: true } : known.reads,
    failures: now.down.length > 0 ? [] : now.failures.filter(({ code }) => code !== 'DDB-UNREACHABLE'),
  });
}

/** If all data nodes run, what is unreadable now is not the fault of the coming start. */
async function readIfServing(ctx: ActionContext): Promise<Recount | undefined> {
  const cluster = await resolveCluster(ctx.clusterId);
  if ((await notRunning(dataHoldersOf(cluster))).length > 0) return undefined;
  return countWithin(ctx, BRIEF_MS, { cluster, aliases: [], allTables: false });
}

/** Keeps what Deck last knew, before a background job replaces it with what the started nodes report. */
export async function noteBeforeStart(ctx: ActionContext, round: Round): Promise<void> {
  if (await baselineOf(ctx.runId, round)) return;
  const aliases = aliasesOf(round.returned);
  const known = await lastKnown(ctx.clusterId, aliases);
  const current = aliases.length === 0 || known.reads?.lost?.length ? undefined : await readIfServing(ctx);
  await saveBaseline(ctx.runId, round, {
    ...known,
    reads: (current && readsAfter(known.reads, current)) ?? known.reads,
  });
}

async function recount(
  ctx: ActionContext,
  cluster: ResolvedCluster,
  round: Round,
  ms: number,
  next?: CensusScope['next'],
): Promise<Comparison> {
  const { rewinds, isLast } = round;
  const returned = aliasesOf(round.returned);
  const before = (await baselineOf(ctx.runId, round)) ?? { nodes: {}, failures: [] };
  const now = await countWithin(ctx, ms, { cluster, aliases: returned, allTables: rewinds, before, next });
  const controllers = aliasesOf(controllersOf(cluster));
  return { before, now, returned, controllers, rewinds, isLast, accepted: await acceptedFor(ctx.runId) };
}

/** Counts once if all is well, and again while a difference may be passing. */
async function settledRecount(
  ctx: ActionContext,
  cluster: ResolvedCluster,
  round: Round,
): Promise<Comparison> {
  const next = sharedWith(ctx, round.next[0]);
  let last = await recount(ctx, cluster, round, FULL_MS, next);
  let sightings = 0;
  let until = performance.now() + SETTLE_MS;
  const bare = (): number => totalOf(last.now.catalogue?.withoutReplica ?? {});
  let fewest = Number.POSITIVE_INFINITY;
  await poll(ctx, FULL_MS, async () => {
    if (sightings++ > 0) last = await recount(ctx, cluster, round, FULL_MS, next);
    // The nodes of a large cluster take a while to report their chunks.
    if (bare() > 0 && bare() < fewest) {
      fewest = bare();
      until = performance.now() + SETTLE_MS;
    }
    // On a busy cluster, one count can take all of that time.
    if (performance.now() > until && sightings >= SIGHTINGS) return true;
    const halting = compare(last).filter(isQuestion);
    const open = await openFindings(ctx.runId, halting);
    if (open.length === 0) return halting.length > 0 || !mayPass(last) || undefined;
    const isLoss = open.some(
      ({ rule }) => !['DATA-UNREADABLE', 'DATA-UNCHECKED', 'DATA-NO-REPLICA'].includes(rule),
    );
    return (sightings >= SIGHTINGS && (isLoss || !mayPass(last))) || undefined;
  });
  return last;
}

async function settingFindings(
  cluster: ResolvedCluster,
  { returned, stopped, rewinds }: Round,
): Promise<Finding[]> {
  const doubts = await confirmRestarts(cluster, returned);
  const old = doubts.filter(({ verdict }) => verdict === 'old');
  const others = doubts.filter(({ verdict }) => verdict !== 'old');
  // A plain start is meant to bring a node back, not to apply a setting.
  const halts = !rewinds && old.some(({ alias }) => stopped.includes(alias));
  return [
    ...(old.length > 0 ? [halts ? settingsNotApplied(old) : asWarning(settingsNotApplied(old))] : []),
    ...(others.length > 0 ? [settingsUnconfirmed(others)] : []),
  ];
}

function summary({ before, now, returned }: Comparison): Text {
  const chunks = totalOf(now.catalogue?.chunks ?? {});
  const tables = now.reads?.readable.length ?? 0;
  const isCut = now.reads?.isWhole === false;
  return {
    en: `data check after the start of ${returned.join(', ')}: signed in, counted ${counted(chunks, 'chunk')} and read from ${counted(tables, 'table')}${isCut ? ' (there was no time for the others)' : ''}${before.catalogue ? '' : '. There are no earlier counts to compare with'}`,
    zh: `${returned.join('、')} 启动后的数据检查：已登录，共 ${chunks} 个 chunk，已读取 ${tables} 张表${isCut ? '（其余的表因时间所限未读取）' : ''}${before.catalogue ? '' : '。没有可供比对的历史统计'}`,
  };
}

async function rememberMissed(ctx: ActionContext, before: Census, open: Finding[]): Promise<void> {
  if (open.length === 0) return;
  const isLost = open.some(({ rule }) => rule === 'DATA-METADATA-LOST');
  const nodes = Object.entries(before.nodes)
    .filter(([alias]) => open.some((each) => each.alias === alias))
    .map(([alias, node]) => [alias, { ...node, missed: true }]);
  const catalogue = isLost && before.catalogue ? { ...before.catalogue, missed: true } : undefined;
  const lost = open.filter(isQuestion).find(({ rule }) => rule === 'DATA-UNREADABLE')?.covers;
  const reads = lost && { readable: [], unreadable: [], ...before.reads, lost };
  await remember(ctx, { catalogue, reads, nodes: Object.fromEntries(nodes), failures: [] });
}

/** Checks the data and settings of the nodes that a round has started. Throws the first finding that nobody has accepted. */
export async function checkRound(ctx: ActionContext, round: Round): Promise<void> {
  const cluster = await resolveCluster(ctx.clusterId);
  const seen = round.returned.some(holdsState) ? await settledRecount(ctx, cluster, round) : undefined;
  const compared = seen ? withWaivers(compare(seen), await waiversOf(ctx)) : [];
  const found = [...compared, ...(await settingFindings(cluster, round))];
  await saveResult(ctx.runId, round, found);
  if (seen) await rememberMissed(ctx, seen.before, await openFindings(ctx.runId, found));
  await requireAccepted(ctx.runId, found);
  for (const { message } of found) ctx.log(message, 'err');
  if (!seen) return;
  if (found.length === 0) ctx.log(summary(seen));
  const { before, now, returned, controllers } = seen;
  const isOpen = before.catalogue?.missed && !controllers.some((alias) => returned.includes(alias));
  await remember(ctx, {
    ...now,
    ...(isOpen && { catalogue: undefined }),
    reads: readsAfter(before.reads, now),
    nodes: nodesOf(now, returned, false),
  });
}

/** Returns what still holds of the findings that halted a round. */
export async function reviewRound(ctx: ActionContext, round: Round): Promise<Finding[]> {
  const halted = await openFindings(ctx.runId, await resultOf(ctx.runId, round));
  if (halted.length === 0) return [];
  const cluster = await resolveCluster(ctx.clusterId);
  const seen = round.returned.some(holdsState) ? await recount(ctx, cluster, round, BRIEF_MS) : undefined;
  // The run has more time than its review, and would halt again for what the review did not reach.
  if (seen?.now.failures.some(({ code }) => code === 'DDB-CANCELLED')) return halted;
  return [...(seen ? compare(seen) : []), ...(await settingFindings(cluster, round))];
}
