// Finds the bytes of a node's job log that hold a period and the period before.
import { isAppError } from '@/lib/core/errors/errors';
import type { ByteSpan, JobFileReader, JobLogFile } from './log-files';
import { DISORDER_MS, type NodeClock } from './node-clock';
import { lineSplitter } from './parse-lines';
import { columnsOf, type JobLogParser, jobLogParser, missingColumns } from './parse-row';
import { startOfBefore } from './period';
import type { Period } from './types';

/** A query is logged when it ends. One that ends later than this after the period is missed. */
const OVERRUN_MS = 10 * 60_000;
const PROBE_BYTES = 8 * 1024;
const MOST_PROBE_BYTES = 256 * 1024;
const HEAD_BYTES = 64 * 1024;
/** Many probes share a round trip, so that 1 GB takes three. */
const PARTS = 12;
/** Below this size, reading everything is faster than another round trip. */
const BLOCK_BYTES = 768 * 1024;
/** A file that has not changed since this long before the period is not opened. */
const UNCHANGED_MS = 3_600_000;

export interface NodeLog {
  reader: JobFileReader;
  files: JobLogFile[];
  clock: NodeClock;
}

export interface LogPart extends ByteSpan {
  file: JobLogFile;
  parser: JobLogParser;
  /** The file's first row, which tells it from other files under any name. */
  firstRow: string;
}

export interface LogPlan {
  parts: LogPart[];
  /** The local times of the rows that matter. */
  span: Period;
  /** When the oldest row ended, if the log does not reach back to the start of the period before. */
  since?: number;
}

/** The rows at one place of a file: where the first one starts, and the earliest and latest of their times. */
interface Probe {
  at: number;
  line: string;
  least: number;
  most: number;
}

function probeOf(parser: JobLogParser, bytes: Uint8Array, from: number): Probe | undefined {
  let probe: Probe | undefined;
  const see = (line: string, offset: number) => {
    const time = from > 0 && offset === 0 ? undefined : parser.endedAt(line);
    if (time === undefined) return;
    probe ??= { at: from + offset, line, least: time, most: time };
    probe.least = Math.min(probe.least, time);
    probe.most = Math.max(probe.most, time);
  };
  const splitter = lineSplitter(see);
  splitter.push(bytes);
  const last = splitter.end();
  if (!last.includes('\0')) see(last, Buffer.from(bytes).lastIndexOf(last, undefined, 'latin1'));
  return probe;
}

/** Returns the gaps between probes in which the span starts and ends. Times out of order only widen the result. */
function gapsOf(probes: Probe[], span: Period, size: number): [Period, Period] {
  const edges = [0, ...probes.map(({ at }) => at), size];
  const gap = (index: number) => ({ from: edges[index] as number, to: edges[index + 1] as number });
  const first = probes.findIndex(({ most }) => most >= span.from);
  return [
    gap(first < 0 ? probes.length : first),
    gap(probes.findLastIndex(({ least }) => least <= span.to) + 1),
  ];
}

async function seek(
  reader: JobFileReader,
  file: JobLogFile,
  parser: JobLogParser,
  span: Period,
  known: Probe[],
): Promise<ByteSpan> {
  const probes = [...known];
  for (let length = PROBE_BYTES; ; ) {
    probes.sort((a, b) => a.at - b.at);
    const [start, end] = gapsOf(probes, span, file.size);
    const wide = [start, ...(end.from === start.from ? [] : [end])].filter(
      ({ from, to }) => to - from > BLOCK_BYTES,
    );
    if (wide.length === 0 || length > MOST_PROBE_BYTES)
      return { from: start.from, length: end.to - start.from };
    // The output of one command is limited.
    const count = length === PROBE_BYTES ? PARTS - 1 : 1;
    const spans = wide.flatMap(({ from, to }) =>
      Array.from({ length: count }, (_, at) => ({
        from: from + Math.floor(((to - from) * (at + 1)) / (count + 1)),
        length,
      })),
    );
    const found = (await reader.read(file, spans))
      .flatMap((bytes, at) => probeOf(parser, bytes, spans[at]?.from ?? 0) ?? [])
      .filter(({ at }) => at < file.size && probes.every((each) => each.at !== at));
    probes.push(...found);
    // Rows are longer than the probes, or there are none.
    if (found.length === 0) length *= 5;
  }
}

const headerOf = (head: Uint8Array): string =>
  /^[^\r\n]*/.exec(Buffer.from(head).toString('latin1'))?.[0] ?? '';

/** logrotate's copytruncate leaves a file without a header. Its archives have one. */
async function parserOf(
  { reader, files }: NodeLog,
  file: JobLogFile,
  head: Uint8Array,
): Promise<JobLogParser> {
  const others = files.filter((each) => each !== file && each.size > 0).values();
  for (let bytes = head; ; ) {
    try {
      return jobLogParser(headerOf(bytes));
    } catch (error) {
      const other = others.next().value;
      if (!other || !isAppError(error)) throw error;
      [bytes = bytes] = await reader.read(other, [{ from: 0, length: PROBE_BYTES }]);
    }
  }
}

/** Throws JOB-LOG-HEADER if the files are not a job log, and the reader's errors. */
export async function planLog(log: NodeLog, period: Period): Promise<LogPlan> {
  const { reader, files, clock } = log;
  const start = startOfBefore(period);
  const span = clock.localSpan({ from: start - DISORDER_MS, to: period.to + OVERRUN_MS + DISORDER_MS });
  const parts: LogPart[] = [];
  let oldest = Number.POSITIVE_INFINITY;
  for (const file of files.filter(({ size }) => size > 0)) {
    if (file.changedAt < start - UNCHANGED_MS && !file.isCurrent) {
      oldest = Math.min(oldest, file.changedAt);
      continue;
    }
    const tailFrom = file.isPacked || file.size <= BLOCK_BYTES ? [] : [file.size - PROBE_BYTES];
    const [head = new Uint8Array(), tail] = await reader.read(file, [
      { from: 0, length: Math.min(file.size, HEAD_BYTES) },
      ...tailFrom.map((from) => ({ from, length: PROBE_BYTES })),
    ]);
    const parser = await parserOf(log, file, head);
    const first = probeOf(parser, head, 0);
    const last = tail && probeOf(parser, tail, file.size - PROBE_BYTES);
    // A file with only a header says that nothing ran. Without a readable row at its start, its age is unknown.
    if (first) oldest = Math.min(oldest, clock.finishedAt(first.least, Number.POSITIVE_INFINITY));
    else if (file.size > HEAD_BYTES) oldest = Math.min(oldest, file.changedAt);
    // A file that still has its header has not been truncated, so the node was idle from its creation to its first row.
    if (first && missingColumns(columnsOf(headerOf(head))).length === 0)
      oldest = Math.min(oldest, file.createdAt ?? oldest);
    if (first && first.least > span.to && (last ?? first).least > span.to && (last || file.isPacked))
      continue;
    const known = [first ?? [], last ?? []].flat();
    const bytes = file.isPacked
      ? { from: 0, length: file.size }
      : await seek(reader, file, parser, span, known);
    // Lines above the first row are unreadable, and must be counted.
    const from = bytes.from === first?.at ? 0 : bytes.from;
    const length = bytes.from + bytes.length - from;
    const isPast = last && last.most < span.from && from === last.at;
    if (length > 0 && !isPast) parts.push({ file, parser, firstRow: first?.line ?? '', from, length });
  }
  return { parts, span, ...(oldest > start && Number.isFinite(oldest) && { since: Math.round(oldest) }) };
}
