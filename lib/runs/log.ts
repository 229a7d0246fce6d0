import type { Text } from '@/lib/core/text';
import 'server-only';
import { logger } from '@/lib/core/logger';
import { db } from '@/lib/platform/db/client';
import type { Redact } from './error-view';
import { emitRunEvent } from './events';
import { touchStep } from './live';
import { stored } from './retry-write';

const BATCH_LINES = 200;
const BATCH_MS = 250;
const RETRY_MS = 1000;
/** Maximum lines per insert. The database runs in this thread, so a large insert would stall every page. */
const INSERT_LINES = 400;
const PENDING_LINES = 40_000;

export type Stream = 'out' | 'err' | 'info';
interface Pending {
  stepKey: string | null;
  stream: Stream;
  text: string;
  /** The Chinese text, for Deck's own messages. */
  zh?: string;
  at: Date;
}

export interface RunLogOptions {
  runId: string;
  redact: Redact;
  /** Lines kept for each step; the newest stay. */
  capLines: number;
}

/** Keeps a run's log bounded: each step's newest lines are kept, and a note replaces the older ones. */
class LogCap {
  private constructor(
    private readonly runId: string,
    private readonly capLines: number,
    private readonly counts: Map<string | null, number>,
  ) {}

  /** Counts the stored lines, so that a resumed run keeps the same cap. */
  static async open(runId: string, capLines: number): Promise<LogCap> {
    const groups = await db().runLog.groupBy({ by: ['stepKey'], where: { runId }, _count: true });
    return new LogCap(runId, capLines, new Map(groups.map((group) => [group.stepKey, group._count])));
  }

  /** Counts newly stored lines, and trims the steps that exceed the cap by a tenth. */
  async added(rows: { stepKey: string | null }[]): Promise<void> {
    for (const { stepKey } of rows) this.counts.set(stepKey, (this.counts.get(stepKey) ?? 0) + 1);
    for (const stepKey of new Set(rows.map((row) => row.stepKey))) {
      if ((this.counts.get(stepKey) ?? 0) > this.capLines * 1.1) await this.trim(stepKey);
    }
  }

  private async trim(stepKey: string | null): Promise<void> {
    const of = { runId: this.runId, stepKey };
    const oldest = await db().runLog.findFirst({
      where: of,
      orderBy: { seq: 'desc' },
      skip: this.capLines - 1,
      select: { seq: true },
    });
    if (!oldest) return;
    const kept = this.capLines - 1;
    const note = {
      text: `… earlier lines were dropped, showing the last ${kept}`,
      zh: `… 较早的输出已省略，仅保留最后 ${kept} 行`,
    };
    await db().$transaction([
      db().runLog.deleteMany({ where: { ...of, seq: { lt: oldest.seq } } }),
      db().runLog.updateMany({ where: { ...of, seq: oldest.seq }, data: { ...note, stream: 'info' } }),
    ]);
    this.counts.set(stepKey, this.capLines);
  }
}

const LINE_CHARS = 8 * 1024;
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal sequences are what is taken out.
const TERMINAL = /\u001b(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007]*(?:\u0007|\u001b\\)|[@-Z\\-_])/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is taken out.
const CONTROL = /[\u0000-\u0008\u000b-\u001f\u007f]/g;

/**
 * Splits text into log lines of at most 8 KiB, masking secrets first. Removes terminal sequences and keeps only the
 * final state of progress bars. A `Text` yields both languages.
 */
function logLines(text: string | Text, redact: Redact): { text: string; zh?: string }[] {
  if (typeof text === 'string') return linesOf(text, redact).map((line) => ({ text: line }));
  const en = linesOf(text.en, redact);
  const zh = linesOf(text.zh, redact);
  return en.map((line, at) => ({ text: line, ...(zh[at] !== line && { zh: zh[at] ?? '' }) }));
}

function linesOf(text: string, redact: Redact): string[] {
  const lines = redact(text.replace(TERMINAL, '')).split(/\r?\n/);
  if (lines.length > 1 && lines.at(-1) === '') lines.pop();
  return lines.map(cleanLine);
}

function cleanLine(line: string): string {
  const shown = line.replace(/\r+$/, '').split('\r').at(-1) ?? '';
  const plain = shown.replace(CONTROL, '');
  return plain.length > LINE_CHARS ? `${plain.slice(0, LINE_CHARS)} …(+${plain.length - LINE_CHARS})` : plain;
}

/**
 * Writes one run's log. Lines are numbered in arrival order when they are stored. The stored lines are
 * authoritative; the event is only a notification.
 */
export class RunLog {
  /** When the last line was added, in ms since 1970. */
  writtenAt = 0;
  private pending: Pending[] = [];
  private timer: NodeJS.Timeout | undefined;
  private storing: Promise<void> | undefined;
  private closed = false;

  private constructor(
    private readonly options: RunLogOptions,
    private nextSeq: number,
    private readonly cap: LogCap,
  ) {}

  /** Opens the log for appending after its last stored line. */
  static async open(options: RunLogOptions): Promise<RunLog> {
    const { _max } = await db().runLog.aggregate({ where: { runId: options.runId }, _max: { seq: true } });
    return new RunLog(options, (_max.seq ?? 0) + 1, await LogCap.open(options.runId, options.capLines));
  }

  /** Adds text, one line or several; never throws and never waits. */
  write(stepKey: string | null, text: string | Text, stream: Stream = 'info'): void {
    if (this.closed) return;
    const at = new Date();
    this.writtenAt = +at;
    for (const line of logLines(text, this.options.redact))
      this.pending.push({ stepKey, stream, ...line, at });
    if (stepKey) touchStep(this.options.runId, stepKey);
    this.boundPending();
    if (this.pending.length >= BATCH_LINES) this.storeSoon();
    else this.later(BATCH_MS);
  }

  /** Stores pending lines; rejects if the write fails. */
  async flush(): Promise<void> {
    while (this.pending.length > 0 || this.storing) await this.store();
  }

  /** Closes the log; later lines are dropped. */
  async close(): Promise<void> {
    await this.flush().catch((error) =>
      logger().error({ err: error, runId: this.options.runId }, 'run log not stored'),
    );
    this.closed = true;
    clearTimeout(this.timer);
  }

  private later(ms: number): void {
    if (!this.closed) this.timer ??= setTimeout(() => this.storeSoon(), ms);
  }

  private storeSoon(): void {
    this.store().then(
      () => this.pending.length > 0 && this.later(BATCH_MS),
      () => this.later(RETRY_MS),
    );
  }

  private store(): Promise<void> {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.storing ??= this.storeBatches().finally(() => {
      this.storing = undefined;
    });
    return this.storing;
  }

  private async storeBatches(): Promise<void> {
    do await this.storeBatch();
    while (this.pending.length >= BATCH_LINES);
  }

  private async storeBatch(): Promise<void> {
    const batch = this.pending.slice(0, INSERT_LINES);
    if (batch.length === 0) return;
    const { runId } = this.options;
    const rows = batch.map((line, at) => ({ ...line, runId, seq: this.nextSeq + at }));
    await stored(() => db().runLog.createMany({ data: rows }));
    this.nextSeq += rows.length;
    this.pending.splice(0, rows.length);
    emitRunEvent({ runId, what: 'log' });
    await this.cap.added(rows);
  }

  /** A command that prints faster than the disk stores must not fill the memory; a note says how much is missing. */
  private boundPending(): void {
    if (this.pending.length <= PENDING_LINES) return;
    const count = this.pending.length - PENDING_LINES / 2;
    const text = `… the output arrived faster than Deck could store it; lines dropped: ${count}`;
    const zh = `… 输出过快，已省略 ${count} 行`;
    this.pending.splice(INSERT_LINES, count, { stepKey: null, stream: 'info', text, zh, at: new Date() });
  }
}
