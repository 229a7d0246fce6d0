import { headOfLine, linesOf } from './entries';
import type { LogChunk, LogReader } from './reader';
import type { LogCursor, LogKind } from './types';

const PROBE_BYTES = 8 * 1024;
/** Below this size, reading everything is faster than bisecting further. */
const BLOCK_BYTES = 64 * 1024;
/** The search gives up after this many bytes without a timestamp. */
const MAX_PROBE_BYTES = 2 * 1024 * 1024;

interface Head {
  at: number;
  stamp: string;
}

/** Returns the entry starts in a chunk. A chunk from the middle of a file starts mid-line. */
function headsIn(chunk: LogChunk, kind: LogKind): Head[] {
  const lines = linesOf(chunk.bytes, chunk.from);
  return (chunk.from === 0 ? lines : lines.slice(1)).flatMap((line) => {
    const head = headOfLine(line, kind);
    return head ? [{ at: line.at, stamp: head.stamp }] : [];
  });
}

/** Finds the first entry start between `from` and `to`, with reads of increasing size. */
async function headAfter(
  reader: LogReader,
  file: string,
  from: number,
  to: number,
  kind: LogKind,
): Promise<Head | undefined> {
  for (let length = PROBE_BYTES; ; length *= 4) {
    const chunk = await reader.read(from, Math.min(length, to - from + PROBE_BYTES), file);
    const [head] = headsIn(chunk, kind);
    if (head) return head.at < to ? head : undefined;
    // The NUL bytes that `copytruncate` leaves are older than any entry.
    if (chunk.bytes.length > 0 && chunk.bytes.every((byte) => byte === 0)) return { at: from, stamp: '' };
    if (length >= Math.min(to - from, MAX_PROBE_BYTES)) return undefined;
  }
}

/**
 * Returns the position of the first entry that is not older than `stamp`, or the end of the file. Uses binary
 * search by byte offset, about log2(size / 64 KiB) reads. If the clock went back, returns one of the positions
 * where the times cross `stamp`. Throws the reader's errors.
 */
export async function findTime(reader: LogReader, stamp: string, kind: LogKind): Promise<LogCursor> {
  const { size, file } = await reader.read(-1, 1, '');
  let low = 0;
  let high = size;
  while (high - low > BLOCK_BYTES) {
    const middle = Math.floor((low + high) / 2);
    const head = await headAfter(reader, file, middle, high, kind);
    if (head && head.stamp < stamp) low = head.at;
    else high = middle;
  }
  const chunk = await reader.read(Math.max(0, low - 1), high - low + BLOCK_BYTES, file);
  const found = headsIn(chunk, kind).find((head) => head.stamp >= stamp);
  if (found) return { offset: found.at, file };
  const next = chunk.from + chunk.bytes.length;
  const later = next < size ? await headAfter(reader, file, next - 1, size, kind) : undefined;
  return { offset: later?.at ?? size, file };
}
