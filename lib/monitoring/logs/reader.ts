import type { LogFilter } from './types';

export interface LogChunk {
  /** Offset of the first byte. */
  from: number;
  bytes: Uint8Array;
  /** Size of the file that was read. */
  size: number;
  /** Identifies the file. Empty if the source cannot. */
  file: string;
  /** The file that the node now writes to, if it is a different one. */
  successor?: string;
}

export interface SearchRange {
  from: number;
  to: number;
  /** Which matches to return when there are more than `limit`. */
  keep: 'newest' | 'oldest';
  limit: number;
  file: string;
}

export interface SearchHits {
  /** Offsets of lines that match, ascending. */
  offsets: number[];
  /** The number of matching lines in the range. */
  matches: number;
  file: string;
  size: number;
  bytes: number;
}

/** Access to one log file by byte offsets; every call has a deadline. */
export interface LogReader {
  /** Returns up to `length` bytes from `from`, which counts from the end when negative. Follows a rotated file, or throws LOG-ROTATED. */
  read(from: number, length: number, file: string): Promise<LogChunk>;
  /** Returns several ranges of one file at once. */
  readMany(ranges: { from: number; length: number }[], file: string): Promise<LogChunk[]>;
  /** Searches the file on its host. Absent if unsupported. */
  search?(filter: LogFilter, range: SearchRange): Promise<SearchHits>;
  /** Lists the ids of the log's files, from the oldest to the current one. Absent if only the current one can be read. */
  files?(): Promise<string[]>;
  close(): void;
}
