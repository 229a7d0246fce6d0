import { entriesOf, headOfLine, linesOf, type RawLine } from './entries';
import type { LogChunk, LogReader } from './reader';
import type { LogCursor, LogEntry, LogKind } from './types';

/** Whole entries of a file between two offsets, oldest first. */
export interface LogWindow {
  entries: LogEntry[];
  start: LogCursor;
  end: LogCursor;
  size: number;
  atStart: boolean;
  atEnd: boolean;
}

export interface WindowOptions {
  kind: LogKind;
  /** Bytes to read first. More are read if no entry starts in them. */
  bytes?: number;
}

const PAGE_BYTES = 96 * 1024;
const MAX_BYTES = 768 * 1024;

/** Returns a window over these lines of a log. */
export function windowOf(
  { file, size }: Pick<LogChunk, 'file' | 'size'>,
  entries: LogEntry[],
  start: number,
  end: number,
): LogWindow {
  return {
    entries,
    start: { offset: start, file },
    end: { offset: end, file },
    size,
    atStart: start === 0,
    atEnd: end >= size,
  };
}

/** Returns the lines from the first entry start on. A chunk from the middle of a file starts mid-line. */
function fromFirstHead(chunk: LogChunk, kind: LogKind): RawLine[] {
  const lines = linesOf(chunk.bytes, chunk.from);
  if (chunk.from === 0) return lines;
  const whole = lines.slice(1);
  const first = whole.findIndex((line) => headOfLine(line, kind));
  return first < 0 ? [] : whole.slice(first);
}

/** Without a timestamped line, each line is an entry. Without a newline, the whole text is one entry. */
function asTheyAre(chunk: LogChunk): RawLine[] {
  const lines = linesOf(chunk.bytes, chunk.from);
  return chunk.from === 0 || lines.length === 1 ? lines : lines.slice(1);
}

/** `copytruncate` leaves a file that starts with up to gigabytes of NUL bytes; nothing is older than they are. */
async function beginsInPadding(reader: LogReader, { bytes, file, from }: LogChunk): Promise<boolean> {
  if (bytes[0] !== 0) return false;
  const probes = [0, Math.floor(from / 2)].map((at) => ({ from: at, length: 1 }));
  return (await reader.readMany(probes, file)).every((probe) => probe.bytes[0] === 0);
}

/**
 * Returns the entries that end at `before`, or the newest ones. The window grows, up to 768 KiB, until an entry
 * starts in it. Throws the reader's errors.
 */
export async function readOlder(
  reader: LogReader,
  before: LogCursor | undefined,
  { kind, bytes = PAGE_BYTES }: WindowOptions,
): Promise<LogWindow> {
  const from = before ? Math.max(0, before.offset - bytes) : -bytes;
  const length = before ? before.offset - from : bytes;
  const chunk = await reader.read(from, length, before?.file ?? '');
  const lines = fromFirstHead(chunk, kind);
  const end = chunk.from + chunk.bytes.length;
  const first = lines[0];
  if (await beginsInPadding(reader, chunk))
    return windowOf(chunk, entriesOf(linesOf(chunk.bytes, chunk.from), kind), 0, end);
  if (first) return windowOf(chunk, entriesOf(lines, kind), first.at, end);
  if (chunk.bytes.length === 0) return windowOf(chunk, [], before?.offset ?? end, end);
  if (bytes < MAX_BYTES) return readOlder(reader, before, { kind, bytes: Math.min(MAX_BYTES, bytes * 4) });
  const rest = asTheyAre(chunk);
  return windowOf(chunk, entriesOf(rest, kind), rest[0]?.at ?? chunk.from, end);
}

/** Only complete entries: in the middle of a file, the last line or entry may continue. */
function completeLines(chunk: LogChunk, kind: LogKind): RawLine[] {
  const lines = linesOf(chunk.bytes, chunk.from);
  if (chunk.from + chunk.bytes.length >= chunk.size) return lines;
  const whole = lines.filter((line) => line.whole);
  const last = whole.findLastIndex((line) => headOfLine(line, kind));
  if (last > 0) return whole.slice(0, last);
  return whole.length > 0 ? whole : lines;
}

/** Returns the entries from `after` on, which must be the start of a line. Throws the reader's errors. */
export async function readNewer(
  reader: LogReader,
  after: LogCursor,
  { kind, bytes = PAGE_BYTES }: WindowOptions,
): Promise<LogWindow> {
  const chunk = await reader.read(after.offset, bytes, after.file);
  const lines = completeLines(chunk, kind);
  const unfinished = lines.length === 1 && !lines[0]?.whole;
  if (unfinished && chunk.from + chunk.bytes.length < chunk.size && bytes < MAX_BYTES)
    return readNewer(reader, after, { kind, bytes: Math.min(MAX_BYTES, bytes * 4) });
  const end = lines.at(-1)?.end ?? chunk.from;
  return windowOf(chunk, entriesOf(lines, kind), chunk.from, end);
}
