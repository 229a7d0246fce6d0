import 'server-only';
import { MAX_STORED_INTEGER } from '@/lib/core/input/stored-integer';
import { db } from '@/lib/platform/db/client';
import { eachChange } from './events';
import type { LogLine } from './view';

export interface LogQuery {
  /** Only lines with a higher number than this. */
  after?: number;
  limit?: number;
  stepKey?: string;
}

const PAGE_LINES = 500;
/** A notification can be lost (another process wrote, or it came too early), so poll again after this. */
const POLL_AGAIN_MS = 2000;

/** Returns stored lines in order, at most `limit` (default 500). */
export async function readLog(runId: string, query: LogQuery = {}): Promise<LogLine[]> {
  const { after = 0, limit = PAGE_LINES, stepKey } = query;
  if (after > MAX_STORED_INTEGER) return [];
  const where = { runId, seq: { gt: after }, ...(stepKey === undefined ? {} : { stepKey }) };
  const rows = await db().runLog.findMany({ where, orderBy: { seq: 'asc' }, take: limit });
  return rows.map((row) => ({
    seq: row.seq,
    ...(row.stepKey === null ? {} : { stepKey: row.stepKey }),
    stream: row.stream as LogLine['stream'],
    text: row.text,
    ...(row.zh === null ? {} : { zh: row.zh }),
    at: row.at.toISOString(),
  }));
}

/** Returns the `after` value that yields only the last `lines` stored lines. */
export async function tailStart(runId: string, lines: number): Promise<number> {
  const first = await db().runLog.findFirst({
    where: { runId },
    orderBy: { seq: 'desc' },
    skip: Math.max(0, lines - 1),
    select: { seq: true },
  });
  return first ? first.seq - 1 : 0;
}

/** Yields each stored line after `after` once and in order, then new ones as they arrive, until the signal aborts. */
export async function* followLog(
  runId: string,
  after: number,
  signal: AbortSignal,
): AsyncGenerator<LogLine[]> {
  let last = after;
  for await (const _ of eachChange(runId, ['log'], signal, POLL_AGAIN_MS)) {
    while (!signal.aborted) {
      const lines = await readLog(runId, { after: last });
      const end = lines.at(-1);
      if (!end) break;
      last = end.seq;
      yield lines;
    }
  }
}
