import { headOfLine, linesOf } from './entries';
import type { LogReader } from './reader';
import { newer, older, type SearchOptions } from './search';
import { findTime } from './time-search';
import type { LogCursor, LogKind, LogSearch } from './types';
import { type LogWindow, readOlder } from './window';

export type Found = LogWindow & { search?: LogSearch };

/** A log on its host, with its rotated files. */
export interface LogHistory {
  reader: LogReader;
  /** Identities of the files, oldest first; the last is the current one. */
  files: string[];
}

/** After this long a page returns what it has, and the next one continues. */
const PAGE_MS = 10_000;
const HEAD_BYTES = 16 * 1024;

/** Returns a reader of one of the files. */
function readerOf(reader: LogReader, file: string): LogReader {
  const search = reader.search?.bind(reader);
  return {
    read: (from, length) => reader.read(from, length, file),
    readMany: (ranges) => reader.readMany(ranges, file),
    ...(search && { search: (filter, range) => search(filter, { ...range, file }) }),
    close: () => undefined,
  };
}

/** Offsets are unique only within a file, so each entry is tagged with its file. */
function tagged(found: Found): Found {
  const { file } = found.start;
  return file === '' ? found : { ...found, entries: found.entries.map((entry) => ({ ...entry, file })) };
}

/** Joins two adjacent parts of a log. */
export function joined(before: Found, after: Found): Found {
  const search = before.search &&
    after.search && {
      matches: before.search.matches + after.search.matches,
      bytes: before.search.bytes + after.search.bytes,
    };
  const { start, atStart } = before;
  return {
    ...after,
    entries: [...before.entries, ...after.entries],
    start,
    atStart,
    ...(search && { search }),
  };
}

const indexOf = ({ files }: LogHistory, file: string): number =>
  file === '' ? files.length - 1 : files.indexOf(file);

/** Fills a page that has reached the start of its file from the rotated files before it. */
export async function continueOlder(
  page: Found,
  history: LogHistory,
  options: SearchOptions,
): Promise<Found> {
  const deadline = performance.now() + PAGE_MS;
  let found = tagged(page);
  for (let at = indexOf(history, page.start.file); at > 0 && found.atStart; at--) {
    const limit = options.limit - found.entries.length;
    if (limit <= 0 || performance.now() > deadline) return { ...found, atStart: false };
    const reader = readerOf(history.reader, history.files[at - 1] as string);
    found = joined(tagged(await older(reader, undefined, { ...options, limit })), found);
  }
  return found;
}

/** Fills a page that has reached the end of a rotated file from the files after it. */
export async function continueNewer(
  page: Found,
  history: LogHistory,
  options: SearchOptions,
): Promise<Found> {
  const deadline = performance.now() + PAGE_MS;
  let found = tagged(page);
  const from = indexOf(history, page.end.file);
  for (const file of from < 0 ? [] : history.files.slice(from + 1)) {
    if (!found.atEnd) break;
    const limit = options.limit - found.entries.length;
    if (limit <= 0 || performance.now() > deadline) return { ...found, atEnd: false };
    found = joined(found, tagged(await newer(history.reader, { offset: 0, file }, { ...options, limit })));
  }
  return found;
}

/** True when a file has an entry that is older than `stamp`. */
async function beginsBefore(reader: LogReader, stamp: string, kind: LogKind): Promise<boolean> {
  const { bytes } = await reader.read(0, HEAD_BYTES, '');
  const first = linesOf(bytes, 0)
    .map((line) => headOfLine(line, kind))
    .find((head) => head !== undefined);
  if (first) return first.stamp < stamp;
  const { entries } = await readOlder(reader, await findTime(reader, stamp, kind), { kind });
  return entries.length > 0;
}

/** Finds the first entry at or after a time, in whichever file holds it. */
export async function findTimeIn(
  { reader, files }: LogHistory,
  stamp: string,
  kind: LogKind,
): Promise<LogCursor> {
  let chosen = reader;
  for (const file of files.toReversed()) {
    chosen = readerOf(reader, file);
    if (await beginsBefore(chosen, stamp, kind)) break;
  }
  return findTime(chosen, stamp, kind);
}
