// Passes the new part of one log file to the patterns: all of it, or the candidates that its host selects.
import { formatBytes } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import { Follower } from '@/lib/monitoring/logs/follower';
import type { HostLogReader } from '@/lib/monitoring/logs/host-reader';
import { prefilterOf } from '@/lib/monitoring/logs/prefilter';
import type { LogReader } from '@/lib/monitoring/logs/reader';
import type { LogCursor } from '@/lib/monitoring/logs/types';
import { REPEATS } from './log-hit';
import type { Wanted } from './log-match';

const MIB = 1024 * 1024;
/** The time for one file in one round. The rest is read in the next round. */
const FILE_MS = 15_000;
/** A server's larger backlog would delay every later alert. */
const BACKLOG_BYTES = 64 * MIB;
/** What one command reads, summed over its patterns. */
const COMMAND_BYTES = 192 * MIB;
/** The candidates fetched per pattern and command. Nearly always, the very first one is a match. */
const PAGE_BYTES = [4096, 256 * 1024, ...Array<number>(8).fill(2 * MIB)];
const TAIL_BYTES = 16 * 1024;

/** One node's patterns during one round. */
export interface Scan {
  wanted(): Wanted[];
  /** Matches entries, oldest first, with one pattern or with all. Returns the number of matches. */
  take(entries: string[], only?: Wanted): Promise<number>;
  /** Why lines may be missing. */
  gaps: Text[];
}

const skipped = (bytes: number): Text => ({
  en: `The log grew too fast, so ${formatBytes(bytes)} of it were not scanned. Make sure that Deck can read it over SSH, or raise the node’s logLevel.`,
  zh: `日志增长过快，有 ${formatBytes(bytes)} 未被扫描。请确认 Deck 能通过 SSH 读取该日志，或调高该节点的 logLevel。`,
});

const behind = (bytes: number): Text => ({
  en: `Deck has yet to scan the newest ${formatBytes(bytes)} of the log, and continues in the next round.`,
  zh: `日志中最新的 ${formatBytes(bytes)} 尚未扫描，Deck 将在下一轮继续。`,
});

const tooBroad = ({ text }: Wanted): Text => ({
  en: `Too many lines nearly match “${text}”, so Deck did not check them all. Add more fixed text to that pattern.`,
  zh: `与“${text}”近似匹配的日志行过多，Deck 未能全部检查。请在该监控内容中加入更多固定文字。`,
});

/** Reads every entry after `from`, for a source that cannot search. Returns how far it got. */
export async function readAll(
  reader: Pick<LogReader, 'read'>,
  from: number,
  size: number,
  scan: Scan,
): Promise<number> {
  const offset = Math.max(from, size - BACKLOG_BYTES);
  if (offset > from) scan.gaps.push(skipped(offset - from));
  const all = { levels: [], text: '', ignoreCase: true };
  const follower = new Follower(reader, { offset, file: '' }, 'log', all, Number.POSITIVE_INFINITY);
  const until = performance.now() + FILE_MS;
  do {
    const step = await follower.step().catch((error: unknown) => {
      // A busy server may never answer all reads of a round, so the progress counts.
      if (follower.cursor.offset === offset) throw error;
    });
    if (!step) break;
    await scan.take(step.entries.map(({ text }) => text));
    if (!step.more) return follower.cursor.offset;
  } while (performance.now() < until);
  scan.gaps.push(behind(size - follower.cursor.offset));
  return follower.cursor.offset;
}

async function searchRange(
  reader: HostLogReader,
  range: { file: string; from: number; to: number },
  scan: Scan,
): Promise<void> {
  const fetch = (wanted: Wanted[], skip: number, bytes: number) =>
    reader.candidates(wanted.map(prefilterOf), { ...range, skip, bytes });
  const [firstBytes = 0, ...later] = PAGE_BYTES;
  const all = scan.wanted();
  const first = await fetch(all, 0, firstBytes);
  for (const [at, wanted] of all.entries()) {
    let page = first[at];
    let skip = 0;
    const take = (): Promise<number> => scan.take(page?.entries.toReversed() ?? [], wanted);
    let matches = await take();
    const isOpen = (): boolean => page?.more === true && matches < REPEATS && scan.wanted().includes(wanted);
    for (const bytes of later) {
      if (!isOpen()) break;
      skip += page?.entries.length ?? 0;
      [page] = await fetch([wanted], skip, bytes);
      matches += await take();
    }
    if (matches === 0 && isOpen()) scan.gaps.push(tooBroad(wanted));
  }
}

/** Returns the end of the last complete line before `to`. */
async function lineEnd(reader: HostLogReader, { file, offset }: LogCursor, to: number): Promise<number> {
  const from = Math.max(offset, to - TAIL_BYTES);
  const last = (await reader.read(from, to - from, file)).bytes.lastIndexOf(10);
  return last < 0 && from > offset ? to : from + last + 1;
}

/** Searches a file on its host from a cursor on. Returns how far it got. A `closed` file gets no next round. */
export async function searchAll(
  reader: HostLogReader,
  cursor: LogCursor,
  size: number,
  scan: Scan,
  closed = false,
): Promise<number> {
  const { file } = cursor;
  const until = performance.now() + FILE_MS * (closed ? 4 : 1);
  let from = cursor.offset;
  while (from < size) {
    if (performance.now() > until) {
      scan.gaps.push((closed ? skipped : behind)(size - from));
      break;
    }
    const limit = Math.min(size, from + Math.floor(COMMAND_BYTES / Math.max(3, scan.wanted().length)));
    const to = closed && limit === size ? size : await lineEnd(reader, { file, offset: from }, limit);
    await searchRange(reader, { file, from, to }, scan);
    from = to;
    if (limit === size) break;
  }
  return from;
}
