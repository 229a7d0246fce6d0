// Combines what belongs together for e-mail and chat. It is derived from stored rows, so it survives a restart.
import 'server-only';
import { db } from '@/lib/platform/db/client';
import { occurrenceOf, type PlacedNode } from './causes';
import { type Member, type Timing, timeMessages } from './incidents';
import { isReport, pending, type Queued } from './queue';
import { currentRules } from './rules';
import type { Severity } from './types';

/** An alert that cleared longer ago explains nothing. */
const RECENT_MS = 3_600_000;
const REPORTS_WAIT_MS = 5 * 60_000;
const LAST_DATE = 8.64e15;

async function timingOf(channelId: string, clusterId: string, now: Date): Promise<Timing> {
  const cluster = await db().cluster.findUnique({ where: { id: clusterId }, select: { spec: true } });
  const nodes = (cluster?.spec as { nodes?: PlacedNode[] } | undefined)?.nodes ?? [];
  const rules = await currentRules();
  const alerts = await db().alert.findMany({
    where: {
      clusterId,
      OR: [{ clearedAt: null }, { clearedAt: { gt: new Date(now.getTime() - RECENT_MS) } }],
    },
    include: { deliveries: { where: { channelId, givenUpAt: null, event: { not: 'repeat' } } } },
  });
  const members = alerts
    .filter(({ deliveries }) => deliveries.length > 0)
    .map(
      ({ rule, subject, severity, seen, raisedAt, clearedAt, deliveries }): Member => ({
        ...occurrenceOf({ rule, subject, seen, severity: severity as Severity }, nodes),
        raisedAt: raisedAt.getTime(),
        clearedAt: clearedAt?.getTime(),
        clearMs: (rules.find(({ kind }) => kind === rule)?.clearS ?? 0) * 1000,
        isTold: deliveries.some(({ deliveredAt }) => deliveredAt),
        waiting: deliveries
          .filter(({ deliveredAt, attempts }) => !deliveredAt && attempts === 0)
          .map(({ id, event, nextAt }) => ({ id, event, at: nextAt.getTime() })),
      }),
    );
  return timeMessages(members, nodes);
}

/** Reports wait for others that were due at the same time. */
async function reportTiming(reports: Queued[]): Promise<Timing> {
  const [oldest] = reports;
  if (!oldest) return new Map();
  const where = { dueAt: { lte: new Date(oldest.at) }, cluster: { deployedAt: { not: null } } };
  const waiting = (await db().reportSchedule.count({ where })) > 0 ? reports : [];
  return new Map(waiting.map(({ id }) => [id, oldest.at + REPORTS_WAIT_MS]));
}

/** Returns the queue with new times, and ends the deliveries that another message has covered. */
export async function combine(channelId: string, queue: Queued[], now: Date): Promise<Queued[]> {
  const untried = queue.filter(({ attempts }) => attempts === 0);
  const timing = await reportTiming(untried.filter(isReport));
  const clusterIds = untried.flatMap(({ kind, item }) => (kind === 'alert' ? (item.cluster?.id ?? []) : []));
  for (const clusterId of new Set(clusterIds))
    for (const [id, at] of await timingOf(channelId, clusterId, now)) timing.set(id, at);
  const covered = [...timing].flatMap(([id, at]) => (at === 'covered' ? id : []));
  if (covered.length > 0)
    await db().alertDelivery.updateMany({
      where: { ...pending, id: { in: covered } },
      data: { event: 'covered', givenUpAt: now },
    });
  return queue.flatMap((row) => {
    const at = timing.get(row.id) ?? row.nextAt.getTime();
    return at === 'covered' ? [] : { ...row, nextAt: new Date(Math.min(at, LAST_DATE)) };
  });
}
