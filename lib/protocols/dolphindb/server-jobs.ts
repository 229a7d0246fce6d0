import { sha256 } from '@/lib/core/hashes/sha256';
import { unreadableReply } from './cannot-tell';
import { isDdbError } from './errors';
import { ifUntold } from './if-untold';
import type { DdbSession } from './session';
import type { Cell, DdbValue } from './value';
import { records, scalar } from './values';

/** A call to run in the background on a node. */
export interface JobRequest {
  /** One function call with positional arguments. Quote strings with `literal`. */
  call: string;
  /** What the job works on, such as a directory. Two jobs never work on the same resource at once. */
  resource: string;
}

const JOB_PREFIX = 'deck_job_';

/** True for a job that Deck submitted. Its run reports the failures, and retries most of them. */
export const isDeckJob = (id: string): boolean => id.startsWith(JOB_PREFIX);

const LATEST_JOBS = 200;
const options = { timeoutMs: 30_000 };

/** Returns a string or a list of strings as a script literal. */
export function literal(value: string | readonly string[]): string {
  if (typeof value !== 'string') return `[${value.map(literal).join(', ')}]`;
  const escaped = value.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n');
  if (/\p{Cc}/u.test(escaped)) throw new Error('control character in a script argument');
  return `"${escaped}"`;
}

// The description identifies the job, so Deck finds it after a restart without having stored its id.
const resourceTag = ({ resource }: JobRequest) => `Deck ${sha256(resource).slice(0, 12)}`;
const nameOf = ({ call }: JobRequest) => call.slice(0, call.indexOf('('));
const describe = (job: JobRequest) => `${resourceTag(job)} ${nameOf(job)} ${sha256(job.call).slice(0, 12)}`;

/** Returns the id of the new job. */
export async function submitJob(session: DdbSession, job: JobRequest): Promise<string> {
  const name = nameOf(job);
  const args = job.call.slice(name.length + 1, -1);
  const script = `submitJob(${literal(JOB_PREFIX + name)}, ${literal(describe(job))}, ${name}, ${args})`;
  const reply = await session.run(script, options);
  const id = scalar(reply) || (await jobsOn(session, job)).findLast(({ same }) => same)?.id;
  if (!id) throw unreadableReply('submitJob', `expected the job’s id, received ${reply.form}`);
  return String(id);
}

export interface JobState {
  id: string;
  /** It runs the requested call, not another one on the same resource. */
  same: boolean;
  ended: boolean;
  /** Absent if the server does not say whether it failed. */
  error: string | undefined;
}

function stateOf(job: JobRequest, row: Record<string, Cell>): JobState {
  const error = 'errorMsg' in row ? row.errorMsg : row.errorMessage;
  return {
    id: String(row.jobId),
    same: row.jobDesc === describe(job),
    ended: Boolean(row.endTime),
    error: error === undefined ? undefined : String(error ?? ''),
  };
}

/** Returns the jobs that the node knows on the request's resource: the unfinished ones, and all that ran the same call. */
export async function jobsOn(session: DdbSession, job: JobRequest, latest?: number): Promise<JobState[]> {
  const script = `select * from getRecentJobs(${latest ?? ''}) where jobDesc like ${literal(`${resourceTag(job)} %`)} and (isNull(endTime) or jobDesc == ${literal(describe(job))})`;
  return records(await session.run(script, options)).map((row) => stateOf(job, row));
}

/** Asks for one job, without the node's list. Returns undefined if the node does not know it on this resource. */
export async function jobById(
  session: DdbSession,
  job: JobRequest,
  id: string,
): Promise<JobState | undefined> {
  const rows = await session.call('getJobStatus', [id], options).then(records, (error: unknown) => {
    // The wording for an unknown job is not documented (BAK-11).
    if (!isDdbError(error, 'DDB-ERROR')) throw error;
    return [];
  });
  const row = rows.find(({ jobDesc }) => String(jobDesc).startsWith(resourceTag(job)));
  return row && stateOf(job, row);
}

/** Returns undefined if the node has forgotten the job. The latest jobs come first, because listing them needs no ordinary worker. */
export async function jobState(
  session: DdbSession,
  job: JobRequest,
  id: string,
): Promise<JobState | undefined> {
  const isOwn = (each: JobState): boolean => each.id === id && each.same;
  const listed = async (): Promise<JobState | undefined> =>
    (await jobsOn(session, job, LATEST_JOBS)).find(isOwn) ?? (await jobsOn(session, job)).find(isOwn);
  const found = await listed().catch(ifUntold(() => undefined));
  const own = found ?? (await jobById(session, job, id).catch(ifUntold(() => undefined)));
  // Only a list that can be read shows that the job is gone.
  return own?.same ? own : listed();
}

export function jobResult(session: DdbSession, id: string): Promise<DdbValue> {
  return session.call('getJobReturn', [id], { timeoutMs: 120_000, page: { limit: 1_000_000 } });
}
