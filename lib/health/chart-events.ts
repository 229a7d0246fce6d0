// Collects the events that explain a cluster's charts.
import 'server-only';
import { alertKinds, checkOf, checks } from '@/lib/alerts/checks/list';
import { probeNote } from '@/lib/cluster/records/probe-notes';
import type { Text } from '@/lib/core/text';
import { type ChartEvent, mergeEvents } from '@/lib/monitoring/overview/chart-events';
import { leaderChanges } from '@/lib/monitoring/status/leader-history';
import { db } from '@/lib/platform/db/client';
import { storedHeading } from '@/lib/runs/stored-plan';

interface Range {
  clusterId: string;
  /** In ms since 1970. */
  from: number;
  to: number;
}

const MOST_RUNS = 50;
const MOST_ALERTS = 1000;

async function runs({ clusterId, from, to }: Range): Promise<ChartEvent[]> {
  const rows = await db().run.findMany({
    where: {
      clusterId,
      lane: { not: 'auxiliary' },
      startedAt: { lte: new Date(to) },
      OR: [{ endedAt: { gte: new Date(from) } }, { status: { in: ['running', 'cancelling'] } }],
    },
    select: { id: true, plan: true, startedAt: true, endedAt: true },
    orderBy: { createdAt: 'desc' },
    take: MOST_RUNS,
  });
  return rows.map((run) => ({
    kind: 'run',
    from: Number(run.startedAt),
    to: run.endedAt?.getTime(),
    text: storedHeading(run).title,
    runId: run.id,
  }));
}

async function alerts({ clusterId, from, to }: Range): Promise<ChartEvent[]> {
  const rows = await db().alert.findMany({
    where: {
      clusterId,
      rule: { in: alertKinds.filter((kind) => checks[kind].onCharts) },
      raisedAt: { lte: new Date(to) },
      OR: [{ clearedAt: { gte: new Date(from) } }, { clearedAt: null }],
    },
    select: { rule: true, message: true, raisedAt: true, clearedAt: true },
    orderBy: { raisedAt: 'desc' },
    take: MOST_ALERTS,
  });
  return rows.map(({ rule, message, raisedAt, clearedAt }) => ({
    kind: checkOf(rule)?.onCharts ?? 'outage',
    from: raisedAt.getTime(),
    to: (checkOf(rule)?.nature === 'past' ? raisedAt : clearedAt)?.getTime(),
    text: message as unknown as Text,
  }));
}

async function outages({ clusterId }: Range): Promise<ChartEvent[]> {
  return ((await probeNote(clusterId, 'outages')) ?? []).map(({ from, to, alias, count }) => ({
    kind: 'outage',
    from,
    to,
    text: { en: `${alias} became unavailable.`, zh: `${alias} 不可用。` },
    others: count - 1,
  }));
}

/** Returns the events in a range, oldest first. */
export async function chartEvents(range: Range): Promise<ChartEvent[]> {
  const leaders = (await leaderChanges(range.clusterId)).map(
    ({ alias, at }): ChartEvent => ({
      kind: 'leader',
      from: at,
      to: at,
      text: { en: `${alias} became the leader.`, zh: `${alias} 成为 leader。` },
    }),
  );
  const seen = await outages(range);
  // Alerts add the outages that are older than these records, and those in which every node ran.
  const alerted = (await alerts(range)).filter(
    ({ kind, from: at }) => kind !== 'outage' || !seen.some(({ from, to = at }) => from <= at && at <= to),
  );
  const all = [...(await runs(range)), ...seen, ...alerted, ...leaders];
  return mergeEvents(all.filter(({ from, to = range.to }) => from <= range.to && to >= range.from));
}
