import { isDdbError } from './errors';
import type { DdbSession } from './session';
import type { Cell } from './value';
import { records, scalar } from './values';

type Row = Record<string, Cell>;

/** What a node tells of its work, as its own tables have it (dolphindb-server-api.md 8, 9). */
export interface NodeWork {
  /** The node's wall clock, as the times in the tables: `2024.01.31 09:30:00.000`. */
  now: string;
  console: Row[];
  recent: Row[];
  scheduled: Row[];
  sessions: Row[];
  /** Absent where the node keeps none: that takes `perfMonitoring`. */
  slow?: Row[] | undefined;
}

const RECENT = 200;

/** The node sorts, so that few rows travel; level 0 leaves out the parts that it did for other nodes. */
const SLOWEST = `select top 20 * from getCompletedQueries(100000)
where level = 0 and timestamp(endTime) > now() - 86400000 order by endTime - startTime desc`;

/** Asks a node, signed in, for its running and its slowest queries, background jobs and sessions; `timeoutMs` is the deadline of each question. */
export async function nodeWork(session: DdbSession, timeoutMs: number): Promise<NodeWork> {
  const options = { urgent: true, timeoutMs };
  const rows = async (name: string, args: number[] = []) => records(await session.call(name, args, options));
  return {
    now: String(scalar(await session.call('now', [], options)) ?? ''),
    console: await rows('getConsoleJobs'),
    recent: await rows('getRecentJobs', [RECENT]),
    scheduled: await rows('getScheduledJobs'),
    sessions: await rows('getSessionMemoryStat'),
    slow: await session.run(SLOWEST, options).then(records, (error: unknown) => {
      if (!isDdbError(error)) throw error;
      return undefined;
    }),
  };
}

/** Has a node end a running query after its present subtask. */
export async function cancelQuery(session: DdbSession, rootJobId: string): Promise<void> {
  await session.call('cancelConsoleJob', [rootJobId], { urgent: true });
}

/** Has a node end a background job. */
export async function cancelJob(session: DdbSession, jobId: string): Promise<void> {
  await session.call('cancelJob', [jobId], { urgent: true });
}

/** Has a node close a session with everything that it holds. */
export async function closeSession(session: DdbSession, sessionId: string): Promise<void> {
  await session.call('closeSessions', [BigInt(sessionId)], { urgent: true });
}
