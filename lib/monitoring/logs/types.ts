import type { RoleName } from '@/lib/core/access/roles';
import type { Remedy, Text } from '@/lib/core/text';
import type { Role } from '@/lib/core/topology/spec';

export const logLevels = ['DEBUG', 'INFO', 'WARNING', 'ERROR'] as const;
export type LogLevel = (typeof logLevels)[number];

/** The run log, the process's other output, its standard error if that has its own file, and the log of finished jobs. */
export const logKinds = ['log', 'output', 'errors', 'job'] as const;
export type LogKind = (typeof logKinds)[number];

/** The job log holds the values in queries, which can be business data. */
export const roleForLog = (kind: LogKind): RoleName => (kind === 'job' ? 'operator' : 'viewer');

/** Through the server's own functions or from the file over SSH; `auto` takes the first that works. */
export const logTransports = ['auto', 'server', 'ssh'] as const;
export type LogTransport = (typeof logTransports)[number];

/** A position in a log file. `file` identifies the file across rotations, and is empty for reads through the server. */
export interface LogCursor {
  offset: number;
  file: string;
}

/** One entry: a line with a time stamp and the lines without one that follow it. */
export interface LogEntry {
  /** Byte offsets of the entry in the file: start (inclusive) and end (exclusive). */
  at: number;
  end: number;
  /** The file that the offsets refer to, if it was read on the host. */
  file?: string;
  /** `YYYY-MM-DD HH:MM:SS.ffffff`, the node's own clock. */
  stamp?: string;
  level?: LogLevel;
  /** Lines separated by `\n`; bytes that are neither UTF-8 nor GBK as `\xHH`. */
  text: string;
  /** Bytes left out at the end of a very long entry. */
  omitted?: number;
  /** These lines continue the previously sent entry. */
  continues?: boolean;
}

/** Where a node's lines come from, and why that source was used. */
export interface LogSource {
  via: 'server' | 'ssh';
  /** The node that was queried, or the file that was read. */
  place: string;
  host: string;
  why: Text;
  /** The host's clock: minutes ahead of UTC, and milliseconds ahead of Deck's clock. */
  clock?: { zoneMinutes: number; aheadMs: number };
}

export interface LogProblem {
  code: string;
  text: Text;
  remedy?: Remedy;
  seen?: string;
}

/** The result of searching with a filter. */
export interface LogSearch {
  /** The number of matching lines in the searched range. */
  matches: number;
  bytes: number;
}

/** A part of one node's log, oldest entry first. */
export interface LogPart {
  alias: string;
  entries: LogEntry[];
  /** Where the part starts and ends. Absent if `problem` is set. */
  start?: LogCursor;
  end?: LogCursor;
  atStart: boolean;
  atEnd: boolean;
  sizeBytes?: number;
  source?: LogSource;
  search?: LogSearch;
  /** Why rotated files are missing from it. */
  note?: Text;
  problem?: LogProblem;
}

export interface LogPage {
  parts: LogPart[];
  /** The requested time on each node's clock. */
  at?: Record<string, string>;
}

/** Selects the log entries to show. */
export interface LogFilter {
  /** Empty: all levels. */
  levels: LogLevel[];
  text: string;
  /** Ignores the case of ASCII letters. */
  ignoreCase: boolean;
}

/** Payloads of the event stream, by event name. */
export interface FollowEvents {
  lines: { alias: string; entries: LogEntry[]; end: LogCursor };
  /** The file was replaced or truncated, or lines were skipped because there were too many. */
  gap: { alias: string; what: 'rotated' | 'skipped'; bytes: number };
  source: { alias: string; source: LogSource };
  problem: { alias: string; problem: LogProblem };
}

/** A node in the log selector. */
export interface LogNode {
  alias: string;
  role: Role;
  host: string;
  port: number;
}
