// Opens, updates and closes the stored incidents.
import 'server-only';
import { latestCredible } from '@/lib/core/time/clock';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Alert, Prisma } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { advance, asTold, type Course, dueNews, harmsClients, hasWorsened, isQuiet } from './course';
import { queueAllClear, queueNews } from './enqueue';
import { incidentFor } from './membership';
import { addsNews } from './news';
import { LOOK_BACK_MS, type Situation } from './samples';
import { sightingOf } from './sighting';
import { courseOf, holding, type Stored } from './stored';

export const unacknowledged = { acknowledgedAt: null, acknowledgedBy: null } as const;

/** One evaluation's transaction. */
export interface Round {
  tx: Tx;
  clusterId: string | null;
  at: Date;
  situation: Situation;
  /** The incidents that are not settled or have just ended, as this round has left them so far. */
  recent: Stored[];
  /** Ids of the incidents that an alert has opened or made worse. */
  worse: Set<string>;
}

export const recentIncidents = (tx: Tx, clusterId: string | null, at: Date): Promise<Stored[]> =>
  tx.alertIncident.findMany({
    where: {
      clusterId,
      OR: [{ isSettled: false }, { closedAt: { gt: new Date(+at - LOOK_BACK_MS), lte: latestCredible(at) } }],
    },
    include: { alerts: true },
    orderBy: [{ isSettled: 'asc' }, { openedAt: 'asc' }, { id: 'asc' }],
  });

/** Files a new or worsened alert under its incident, which begins at `since` if there is none yet. */
export async function fileAlert(round: Round, alert: Alert, since: Date): Promise<Alert> {
  const { tx, clusterId, at, situation, recent, worse } = round;
  const isAgain = alert.incidentId !== null;
  const candidates = isAgain ? recent.filter(({ isSettled }) => !isSettled) : recent;
  const own = candidates.find(({ id, closedAt }) => id === alert.incidentId && !closedAt);
  let incident = own ?? incidentFor(alert, candidates, situation, +at);
  if (!incident) {
    incident = { ...(await tx.alertIncident.create({ data: { clusterId, openedAt: since } })), alerts: [] };
    recent.push(incident);
  }
  if (!alert.withheld && addsNews(alert, incident, situation)) worse.add(incident.id);
  incident.alerts.push(alert);
  return tx.alert.update({ where: { id: alert.id, clusterId }, data: { incidentId: incident.id } });
}

/** A new course starts at the first sign, which precedes the alert by the rule's delay. */
function nextCourse(incident: Stored, { nodes, samples }: Situation, notBefore: number): Course | undefined {
  const before = courseOf(incident);
  const sample = samples.at(-1);
  const now = sample && sightingOf(incident, sample, nodes);
  if (!now) return before;
  if (before) return advance(before, now);
  const earlier = samples
    .slice(0, -1)
    .flatMap((each) => (each.at > notBefore && sightingOf(incident, each, nodes)) || []);
  const signs = earlier.map(({ cause, effect }) => cause !== undefined || harmsClients(effect));
  const start = now.cause?.repeats ? [...signs, true].indexOf(true) : signs.lastIndexOf(false) + 1;
  const course = advance(earlier.slice(start).reduce<Course | undefined>(advance, undefined), now);
  return { ...asTold(course, now.at), told: { ...course.now, at: now.at } };
}

function progressOf(incident: Stored, situation: Situation, at: Date, notBefore = 0) {
  const course = nextCourse(incident, situation, notBefore);
  const closedAt = holding(incident.alerts).length > 0 ? null : (incident.closedAt ?? at);
  const isSettled = closedAt !== null && (!course || situation.samples.length === 0 || isQuiet(course, +at));
  const news = course && dueNews(course, +at);
  // Without an open alert, the rules ask for no bad news.
  const hasNews = closedAt ? news === 'better' : news !== undefined;
  const hasChanged =
    hasNews ||
    isSettled ||
    closedAt !== incident.closedAt ||
    JSON.stringify(course ?? null) !== JSON.stringify(incident.course);
  return { course, closedAt, isSettled, hasNews, hasChanged };
}

const unsettled = sharedValue('unsettled-incidents', (clusterId: string) =>
  db().alertIncident.findMany({
    where: { clusterId: clusterId || null, isSettled: false },
    include: { alerts: true },
  }),
);

/** Returns whether the latest sample changes an incident. Most do not, and cost no query. */
export const movesIncidents = async (
  clusterId: string | null,
  situation: Situation,
  at: Date,
): Promise<boolean> =>
  (await unsettled(clusterId ?? '')).some((incident) => progressOf(incident, situation, at).hasChanged);

/** Brings a cluster's incidents up to date, and queues the messages that people are owed. */
export async function followIncidents({ tx, clusterId, at, situation, worse }: Round): Promise<void> {
  const recent = await recentIncidents(tx, clusterId, at);
  // What an earlier incident has counted is not counted again.
  const notBefore = Math.max(
    0,
    ...recent.map((each) => (each.isSettled && courseOf(each)?.recoveredAt) || 0),
  );
  for (const incident of recent.filter(({ isSettled }) => !isSettled)) {
    const { id, openedAt } = incident;
    const { course, closedAt, isSettled, hasNews, hasChanged } = progressOf(
      incident,
      situation,
      at,
      notBefore,
    );
    if (!hasChanged && !worse.has(id)) continue;
    const isTold = hasNews || worse.has(id);
    const isRelapse = worse.has(id) && incident.closedAt !== null;
    const isWorse = isTold && course !== undefined && hasWorsened(course);
    await tx.alertIncident.update({
      where: { id, clusterId },
      data: {
        closedAt,
        isSettled,
        openedAt: new Date(Math.min(+openedAt, course?.timeline[0]?.at ?? +openedAt)),
        ...(course && {
          course: (isTold ? asTold(course, +at, isRelapse) : course) as unknown as Prisma.InputJsonObject,
        }),
        ...((isWorse || worse.has(id)) && unacknowledged),
      },
    });
    if (isWorse)
      await tx.alert.updateMany({
        where: { clusterId, incidentId: id, clearedAt: null },
        data: unacknowledged,
      });
    if (isSettled) await queueAllClear(tx, incident, at);
    else if (isTold && (isWorse || course?.news)) await queueNews(tx, incident, at);
  }
}
