import { gunzipSync } from 'node:zlib';
import {
  type CandidateOrder,
  findCandidates,
  type LogFileState,
  listLogFiles,
  logFailure,
  parseHits,
  parseLogFiles,
  parseLogState,
  readLogParts,
  searchLog,
} from '@/lib/core/commands/logs';
import { decodeLine } from '@/lib/core/encoding/decode';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { linesOf } from './entries';
import { denied, missing, readFailed, rotated, searchSlow } from './errors';
import type { LogChunk, LogReader, SearchHits, SearchRange } from './reader';
import { type LogFilter, logLevels } from './types';

const READ_MS = 15_000;
const SEARCH_MS = 30_000;
const SEARCH_SECONDS = SEARCH_MS / 1000;

type Found = Extract<LogFileState, { state: 'found' }>;

interface Candidates {
  entries: string[];
  more: boolean;
}

function unpacked([packing, ...data]: string[]): Buffer {
  const packed = Buffer.from(data.join(''), 'base64');
  return packing === 'gzip' ? gunzipSync(packed) : packed;
}

/** Reads and searches one log file over SSH, even after it is rotated. */
export class HostLogReader implements LogReader {
  /** The host's clock, from the last response. */
  clock?: { zoneMinutes: number; aheadMs: number };

  constructor(
    private readonly conn: Pick<HostConnection, 'address' | 'exec' | 'close'>,
    readonly path: string,
    private readonly signal?: AbortSignal,
  ) {}

  async read(from: number, length: number, file: string): Promise<LogChunk> {
    const [chunk] = await this.readMany([{ from, length }], file);
    return chunk as LogChunk;
  }

  async readMany(ranges: { from: number; length: number }[], file: string): Promise<LogChunk[]> {
    const command = readLogParts({ path: this.path, identity: file }, ranges);
    const { found, lines } = await this.ask(command, READ_MS);
    return this.cut(found, ranges, unpacked(lines));
  }

  /** Returns one page of matching entries for each expression of `prefilterOf`. */
  async candidates(expressions: Buffer[], order: CandidateOrder & { file: string }): Promise<Candidates[]> {
    const command = findCandidates({ path: this.path, identity: order.file }, expressions, order);
    const pages: Candidates[] = [];
    let entries: string[] = [];
    for (const { bytes } of linesOf(unpacked((await this.ask(command, SEARCH_MS)).lines), 0)) {
      const line = decodeLine(bytes);
      if (line.startsWith('|')) entries.push(line.slice(1).replaceAll('\v', '\n'));
      else {
        pages.push({ entries, more: line === 'more' });
        entries = [];
      }
    }
    if (pages.length !== expressions.length)
      throw readFailed(this.path, this.conn.address, 'the search ended early');
    return pages;
  }

  async search(filter: LogFilter, range: SearchRange): Promise<SearchHits> {
    const { from, to, keep, limit } = range;
    const { levels } = filter;
    const otherLevels = logLevels.filter((level) => !levels.includes(level));
    const order = { ...filter, otherLevels, from, to, keep, limit };
    const command = searchLog({ path: this.path, identity: range.file }, order);
    const { found, lines } = await this.ask(command, SEARCH_MS);
    const hits = parseHits(lines, Math.min(from, found.size));
    if (!hits) throw noGrep(this.conn.address);
    const { count, bytes, offsets } = hits;
    return { offsets, matches: count, bytes, file: found.identity, size: found.size };
  }

  async files(): Promise<string[]> {
    const lines: string[] = [];
    await this.conn.exec(listLogFiles(this.path), {
      timeoutMs: READ_MS,
      signal: this.signal,
      label: `list the rotated files of ${this.path}`,
      onLine: (stream, line) => stream === 'out' && lines.push(line),
    });
    return parseLogFiles(lines, this.path);
  }

  close(): void {
    this.conn.close();
  }

  /** Runs a command. The first output line identifies the file, and the rest is the command's result. */
  private async ask(command: string, timeoutMs: number): Promise<{ found: Found; lines: string[] }> {
    const lines: string[] = [];
    const started = Date.now();
    const { stderr } = await this.conn
      .exec(command, {
        timeoutMs,
        signal: this.signal,
        label: `read ${this.path}`,
        onLine: (stream, line) => stream === 'out' && lines.push(line),
      })
      .catch((error) => {
        const slow = timeoutMs === SEARCH_MS && isAppError(error) && error.code === 'SSH-TIMEOUT';
        throw slow ? searchSlow(this.conn.address, SEARCH_SECONDS) : error;
      });
    const failure = logFailure(stderr);
    if (failure) throw readFailed(this.path, this.conn.address, failure);
    const state = parseLogState(lines.shift() ?? '');
    if (state?.state !== 'found') throw this.notFound(state?.state);
    const half = (Date.now() - started) / 2;
    this.clock ??= { zoneMinutes: state.zoneMinutes, aheadMs: Math.round(state.now - started - half) };
    return { found: state, lines };
  }

  private notFound(state: 'missing' | 'denied' | 'gone' | undefined): AppError {
    if (state === 'gone') return rotated(this.path);
    return state === 'denied' ? denied(this.path, this.conn.address) : missing(this.path, this.conn.address);
  }

  private cut(found: Found, ranges: { from: number; length: number }[], bytes: Uint8Array): LogChunk[] {
    const { size, identity, present } = found;
    let at = 0;
    return ranges.map((range) => {
      const from = range.from < 0 ? Math.max(0, size + range.from) : range.from;
      if (from > size) throw rotated(this.path);
      const part = bytes.subarray(at, at + Math.min(range.length, size - from));
      at += part.length;
      const moved = present !== identity && present !== '-';
      return { from, bytes: part, size, file: identity, ...(moved && { successor: present }) };
    });
  }
}

function noGrep(address: string): AppError {
  return new AppError('LOG-NO-GREP', {
    en: `Log search needs a grep command that can report byte offsets. The grep command on ${address} cannot.`,
    zh: `${address} 上的 grep 命令不支持输出字节偏移量，无法检索日志。`,
    remedy: { en: 'Install GNU grep on that host.', zh: '请在该主机上安装 GNU grep。' },
  });
}
