// Notices restarts by the nodes' processes, so that one between two polls counts too.
import 'server-only';
import { RESTARTS_MS } from '@/lib/alerts/checks/restarts';
import { runsRecorded } from '@/lib/cluster/installations/process/runs-recorded';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { type DataRecord, dataRecords } from '@/lib/cluster/records/node-data';
import { type NodeStarts, probeNote, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { groupBy } from '@/lib/core/group-by';
import { stoppedByRuns } from '@/lib/monitoring/outages/by-run';
import { statusOf } from '@/lib/monitoring/status/status';
import { db } from '@/lib/platform/db/client';
import { restoreHold } from '@/lib/platform/settings/restore-hold';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { stepStates } from '@/lib/runs/active-runs';
import { isLong, type StepState } from '@/lib/runs/footprint';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { readablePlan } from '@/lib/runs/stored-plan';
import { activeStatuses } from '@/lib/runs/transitions';
import { skipHost } from '@/lib/safety/next-start/learn';
import type { HostWatch } from './host-round';

/** Hosts tell the time in whole seconds. */
const ROUNDING_MS = 2000;
const ASK_MS = 3000;

/** The earliest and the latest time at which a process may have started. */
export type Span = [from: number, to: number];

/** A long run accounts only for the starts between the first and the last of its steps on that node. */
function worksOn(run: { plan: unknown; steps: StepState[] }, alias: string, [from, to]: Span): boolean {
  const plan = readablePlan(run);
  if (!plan || !isLong(plan)) return true;
  const keys = planSteps(plan).flatMap((step) => {
    const { stops, starts, awaits, joins } = effectsOf(step);
    return [stops, starts, awaits, joins].flat().includes(alias) ? step.key : [];
  });
  const own = run.steps.filter(({ key }) => keys.includes(key));
  return (
    // A resume clears the times of the steps that it repeats.
    own.some(({ attempt, startedAt }) => attempt > (startedAt ? 1 : 0) || (startedAt && +startedAt <= to)) &&
    own.some(({ endedAt }) => !endedAt || +endedAt >= from)
  );
}

/** Returns the status of each run that was changing the cluster then, or with `alias`, that node. */
export async function runsDuring(clusterId: string, [from, to]: Span, alias?: string): Promise<string[]> {
  const runs = await db().run.findMany({
    where: {
      clusterId,
      lane: { in: ['exclusive', 'urgent'] },
      createdAt: { lte: new Date(to) },
      OR: [{ status: { in: activeStatuses } }, { steps: { some: { endedAt: { gte: new Date(from) } } } }],
    },
    select: { status: true, plan: true, steps: stepStates },
  });
  return runs.filter((run) => !alias || worksOn(run, alias, [from, to])).map(({ status }) => status);
}

async function isPlanned(clusterId: string, last: NodeStarts, span: Span): Promise<boolean> {
  // A restored Deck lacks the runs since its backup.
  if (span[0] < Date.parse((await restoreHold())?.restoredAt ?? '')) return true;
  if ((await runsDuring(clusterId, span, last.alias)).length > 0) return true;
  // Whoever has acknowledged an outage is expected to end it.
  const OR = [{ clearedAt: null }, { clearedAt: { gte: new Date(span[0]) } }];
  const where = {
    clusterId,
    rule: 'node-down',
    subject: last.alias,
    acknowledgedAt: { gt: new Date(last.startedAt) },
    OR,
  };
  if ((await db().alert.count({ where })) > 0) return true;
  const stop = (await stoppedByRuns(clusterId)).get(last.alias);
  return stop !== undefined && !stop.died && (stop.at ?? 0) > last.startedAt;
}

function withRestart(last: NodeStarts, now: number): NodeStarts {
  return { ...last, restarts: [...last.restarts.filter((at) => Math.abs(now - at) < RESTARTS_MS), now] };
}

async function versionOf(clusterId: string, node: NodeArgs): Promise<string | undefined> {
  const status = statusOf(clusterId)?.nodes.find(({ alias }) => alias === node.alias);
  if (status?.health !== 'running' || status.hidden) return undefined;
  const session = await openNode(node, ASK_MS);
  const { number, untold } = await closeAfter(session, () => version(session, { timeoutMs: ASK_MS }));
  // The number is then only that of the installation.
  return !untold || (await runsRecorded(node)) ? number : '?';
}

/** The round has updated the nodes' records before it passes on the answers. The host's time gives their age. */
export async function restartWatches({ id, installations }: ResolvedCluster): Promise<HostWatch[]> {
  const askedAt = Date.now();
  const all = installations.filter(({ watchedOnly }) => !watchedOnly).flatMap(nodesIn);
  const known = new Map((await probeNote(id, 'starts'))?.map((each) => [each.alias, each]));
  let records: DataRecord[] | undefined;
  async function read(nodes: NodeArgs[], hostSeconds: number): Promise<void> {
    records ??= await dataRecords(id);
    let hasChanged = false;
    for (const { alias, hostId } of nodes) {
      const ran = records.find((each) => each.alias === alias && each.hostId === hostId)?.ran;
      let last = known.get(alias);
      if (!ran || !hostSeconds || ran.process === last?.process) continue;
      const ageMs = (hostSeconds - ran.startedAt) * 1000;
      const span: Span = [askedAt - ageMs - ROUNDING_MS, Date.now() - ageMs + ROUNDING_MS];
      if (last && !(await isPlanned(id, last, span))) last = withRestart(last, Date.now());
      known.set(alias, {
        restarts: [],
        ...last,
        alias,
        process: ran.process,
        startedAt: askedAt - ageMs,
        version: undefined,
      });
      hasChanged = true;
    }
    for (const node of nodes) {
      const start = known.get(node.alias);
      if (!start || start.version) continue;
      start.version = await versionOf(id, node).catch(skipHost);
      hasChanged ||= start.version !== undefined;
    }
    if (hasChanged)
      await saveProbeNote(
        id,
        'starts',
        all.flatMap(({ alias }) => known.get(alias) ?? []),
      );
  }
  return [...groupBy(all, ({ hostId }) => hostId)].map(([hostId, nodes]) => ({
    hostId,
    command: 'date +%s',
    read: (output) => read(nodes, Number(output)),
  }));
}
