// What open alerts still owe the channels. It is derived from the stored deliveries, so it survives a restart.
import 'server-only';
import { accepts, routingOf } from '@/lib/platform/announcements/routing';
import { db, type Tx } from '@/lib/platform/db/client';
import type { AlertChannel, AlertIncident } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { nudgeDeliveries } from '../events';
import { hasJustRecovered } from '../incidents/course';
import { isReadByPeople, receives } from '../incidents/enqueue';
import { courseOf } from '../incidents/stored';
import { unsilenced } from '../rules/silences';
import { pending } from './queue';

type Reader = Pick<Tx, 'alert' | 'alertChannel' | 'alertDelivery' | 'alertSilence'>;

const unattended = {
  clearedAt: null,
  acknowledgedAt: null,
  incident: { isNot: { acknowledgedAt: { not: null } } },
  withheld: false,
  rule: { not: 'run-ended' },
} as const;

const unattendedAlerts = async (tx: Reader, now: Date) =>
  unsilenced(
    tx,
    await tx.alert.findMany({
      where: unattended,
      include: { incident: { include: { alerts: { select: { id: true } } } } },
    }),
    now,
  );

function isRecovering({ incident }: { incident: AlertIncident | null }, now: Date): boolean {
  const course = incident && courseOf(incident);
  return course ? hasJustRecovered(course, +now) : false;
}

/** Returns, by alert and channel, when the last delivery ended. It is infinite while one waits, so that none pile up. */
async function lastDeliveries(tx: Reader): Promise<Map<string, number>> {
  const groups = await tx.alertDelivery.groupBy({
    by: ['alertId', 'channelId'],
    where: {
      alert: { OR: [{ clearedAt: null }, { incident: { closedAt: null } }] },
      // What was dropped without an attempt, because the channel was off, is still owed.
      OR: [{ givenUpAt: null }, { attempts: { gt: 0 } }],
    },
    _count: { _all: true, deliveredAt: true, givenUpAt: true },
    _max: { deliveredAt: true, givenUpAt: true },
  });
  return new Map(
    groups.map(({ alertId, channelId, _count, _max }) => [
      `${alertId} ${channelId}`,
      _count._all > _count.deliveredAt + _count.givenUpAt
        ? Number.POSITIVE_INFINITY
        : Math.max(_max.deliveredAt?.getTime() ?? 0, _max.givenUpAt?.getTime() ?? 0),
    ]),
  );
}

async function owed(tx: Reader, now: Date) {
  const channels = await tx.alertChannel.findMany({ where: { enabled: true } });
  const alerts = channels.length > 0 ? await unattendedAlerts(tx, now) : [];
  if (alerts.length === 0) return [];
  const last = await lastDeliveries(tx);
  return channels.flatMap((channel) => {
    const { repeatMinutes } = routingOf(channel);
    const isForPeople = isReadByPeople(channel);
    return alerts.flatMap((alert) => {
      // For people, any message about the incident stands for all of its alerts.
      const incident = isForPeople ? alert.incident : null;
      if (incident?.closedAt || !receives(channel, alert)) return [];
      const row = { alertId: alert.id, channelId: channel.id, nextAt: now };
      const times = (incident?.alerts ?? [alert]).flatMap(({ id }) => last.get(`${id} ${channel.id}`) ?? []);
      if (times.length === 0) return [{ ...row, event: 'raised' }];
      const isDue = repeatMinutes !== null && +now - Math.max(...times) >= repeatMinutes * 60_000;
      const isRepeated = isDue && alert.severity === 'critical' && !isRecovering(alert, now);
      return isRepeated ? [{ ...row, event: 'repeat' }] : [];
    });
  });
}

const mayOwe = sharedValue(
  'has-unattended-alerts',
  async () =>
    (await db().alertChannel.count({ where: { enabled: true } })) > 0 &&
    (await db().alert.count({ where: unattended })) > 0,
);

/** Queues unacknowledged alerts for channels that were added or widened since, and the repeats that are due. */
export async function queueFollowUps(now: Date): Promise<void> {
  if (!(await mayOwe())) return;
  // Most rounds find nothing, and need no write lock.
  if ((await owed(db(), now)).length === 0) return;
  await db().$transaction(async (tx) => {
    await tx.alertDelivery.createMany({ data: await owed(tx, now) });
  });
  nudgeDeliveries(0);
}

/** Gives up a channel's waiting repeats that have lost their reason. */
export async function dropNeedlessRepeats(channel: AlertChannel, now: Date): Promise<void> {
  const waiting = await db().alertDelivery.findMany({
    where: { ...pending, channelId: channel.id, event: 'repeat' },
    select: { id: true, alertId: true },
  });
  if (waiting.length === 0) return;
  const alerts = routingOf(channel).repeatMinutes === null ? [] : await unattendedAlerts(db(), now);
  const wanted = new Set(
    alerts.filter((alert) => accepts(channel, alert) && !isRecovering(alert, now)).map(({ id }) => id),
  );
  const ids = waiting.filter(({ alertId }) => !wanted.has(alertId)).map(({ id }) => id);
  if (ids.length > 0)
    await db().alertDelivery.updateMany({ where: { id: { in: ids } }, data: { givenUpAt: now } });
}
