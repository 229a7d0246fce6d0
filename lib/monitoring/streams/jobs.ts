// Finds failed and missed jobs in a node's job lists. Pure.
import { groupBy } from '@/lib/core/group-by';
import { errorOf, type Row, textOf, type WallTime, wallTimeOf } from '@/lib/protocols/dolphindb/listing';
import { dueTimes, isRunOf, type ScheduledJob } from '@/lib/protocols/dolphindb/scheduled-jobs';
import { isDeckJob } from '@/lib/protocols/dolphindb/server-jobs';
import { jobFamily, jobName } from './job-names';

export interface Schedule {
  id: string;
  /** The first due time that has not been checked. */
  due: WallTime | undefined;
  /** `at` is when Deck noticed. */
  missed: { due: WallTime; at: number } | undefined;
}

/** `at` is on Deck's clock. */
export interface JobFailure {
  id: string;
  text: string;
  at: number;
  error: string;
}

export interface JobLists {
  /** The latest `RECENT_JOBS` rows of `getRecentJobs`. */
  recent: Row[];
  nodeNow: WallTime;
  at: number;
}

export const RECENT_JOBS = 200;
const PER_FAMILY = 20;
const DAY_MS = 86_400_000;
/** A run starts within its minute. */
const GRACE_MS = 2 * 60_000;
/** The longest time that the rule can be set to. */
const FAILURE_MS = 7 * DAY_MS;

const nextDue = (job: ScheduledJob, from: WallTime): WallTime | undefined =>
  dueTimes(job, from, from + DAY_MS)[0] ?? dueTimes(job, from, from + 62 * DAY_MS)[0];

const receivedAt = (row: Row): WallTime => wallTimeOf(row.receivedTime ?? row.startTime) ?? 0;

function followSchedule(
  job: ScheduledJob,
  before: Schedule | undefined,
  { recent, nodeNow, at }: JobLists,
): Schedule {
  const lastRun = Math.max(0, ...recent.filter((row) => isRunOf(job, row)).map(receivedAt));
  const missed = before?.missed && lastRun < before.missed.due ? before.missed : undefined;
  const next = { id: job.id, due: nextDue(job, nodeNow), missed };
  // No listing says when a job was created or rescheduled, so only times that Deck saw coming count.
  const times = dueTimes(job, before?.due ?? nodeNow, nodeNow);
  const due = times.at(-1);
  if (due === undefined || times[0] !== before?.due || lastRun >= due) return next;
  if (nodeNow - due < GRACE_MS) return { ...next, due };
  const isCutOff = recent.length >= RECENT_JOBS && recent.every((row) => receivedAt(row) >= due);
  return isCutOff ? next : { ...next, missed: { due, at } };
}

export function followSchedules(before: Schedule[], jobs: ScheduledJob[], lists: JobLists): Schedule[] {
  const known = new Map(before.map((schedule) => [schedule.id, schedule]));
  return jobs.map((job) => followSchedule(job, known.get(job.id), lists));
}

/** Returns the last failure of each job. Earlier ones are kept, because a node's list is short and a restart empties it. */
export function followFailures(
  before: JobFailure[],
  { recent, nodeNow, at }: JobLists,
  clean: (text: string) => string,
): JobFailure[] {
  const last = new Map(before.map((job) => [jobName(job), job]));
  for (const row of recent) {
    const error = row.errorMsg ?? row.errorMessage;
    const ended = error ? wallTimeOf(row.endTime) : undefined;
    const id = textOf(row.jobId);
    if (ended === undefined || isDeckJob(id)) continue;
    const endedAt = ended - nodeNow + at;
    const text = clean(errorOf(row.jobDesc));
    const known = last.get(jobName({ id, text }));
    // The same failure gets a slightly different time in every reading.
    if (known && endedAt < known.at + (known.id === id ? GRACE_MS : 0)) continue;
    last.set(jobName({ id, text }), {
      id,
      text,
      at: endedAt,
      error: clean(errorOf(error)),
    });
  }
  const newestFirst = (a: JobFailure, b: JobFailure) => b.at - a.at;
  // One large family must not push out the other jobs.
  return [...groupBy([...last.values()], jobFamily).values()]
    .flatMap((family) => family.sort(newestFirst).slice(0, PER_FAMILY))
    .filter((job) => at - job.at < FAILURE_MS)
    .sort(newestFirst)
    .slice(0, RECENT_JOBS);
}
