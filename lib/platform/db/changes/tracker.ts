import { AsyncLocalStorage } from 'node:async_hooks';
import { subjects } from '@/lib/core/changes/subjects';
import { isInJob } from '@/lib/core/scheduler/faults';
import { Prisma } from '../generated/client';
import { announce, announceRows } from './announce';
import { addRead } from './reads';
import { addRows, overlap, type Rows, type Tables, tablesIn } from './tables';
import type { WriteListener } from './writes';

/** One computation of a shared value, and what it has read so far. */
export interface Computation {
  result?: Promise<unknown>;
  rows: Rows;
  /** The shared values that it has used. */
  parts: Set<Computation>;
  /** Each returns whether an input in memory is still the same. */
  checks: (() => boolean)[];
  /** In ms since 1970. */
  until: number;
  isStale: boolean;
}

interface Source {
  schema(): string;
  outsideVersion(): Promise<unknown>;
}

/** How long one look for other processes' writes serves: for jobs, and within one turn of the event loop. */
const LOOK_MS = { job: 5000, turn: 100 };
const CLOCK_JUMP_MS = 1000;

/** Holds the shared values of one database client, and drops those whose rows are written. */
export class Tracker implements WriteListener {
  readonly values = new Map<string, Computation>();
  readonly running = new AsyncLocalStorage<Computation | undefined>();
  private parsed: Tables | undefined;
  private version: unknown;
  private clockOffset = 0;
  private look: { at: number; isThisTurn: boolean; done: Promise<void> } | undefined;

  constructor(private readonly source: Source) {}

  get tables(): Tables {
    this.parsed ??= tablesIn(this.source.schema());
    return this.parsed;
  }

  /** Call it before the query is sent, so that a write during the computation counts. Raw SQL has no table. */
  read(table: string | undefined, args: unknown): void {
    const rows = this.running.getStore()?.rows;
    if (!rows) return;
    if (table) addRead(rows, this.tables, table, args);
    else for (const each of this.tables.keys()) addRows(rows, each);
  }

  /** Sends raw SQL that reads the same rows as these queries, by table, so that it does not count for every table. */
  readAs<T>(queries: Record<string, unknown>, send: () => PromiseLike<T>): Promise<T> {
    for (const [table, args] of Object.entries(queries)) this.read(table, args);
    // Prisma sends a query only when it is awaited.
    return this.running.run(undefined, async () => await send());
  }

  written(rows: Rows): void {
    if (rows.size === 0) return;
    announceRows(rows, this.tables);
    const now = Date.now();
    for (const [key, value] of this.values)
      if (now >= value.until || overlap(rows, value.rows)) this.drop(key);
  }

  drop(key: string): void {
    const value = this.values.get(key);
    if (value) value.isStale = true;
    this.values.delete(key);
  }

  /** Drops every value if another process has written, or the clock was set. */
  catchUp(): Promise<void> {
    const at = performance.now();
    const offset = Date.now() - at;
    if (Math.abs(offset - this.clockOffset) > CLOCK_JUMP_MS) {
      this.clockOffset = offset;
      this.dropAll();
    }
    const last = this.look;
    const turnMs = last?.isThisTurn ? LOOK_MS.turn : 0;
    if (last && Math.abs(at - last.at) < (isInJob() ? LOOK_MS.job : turnMs)) return last.done;
    const look = { at, isThisTurn: true, done: this.compareVersion() };
    this.look = look;
    setImmediate(() => {
      look.isThisTurn = false;
    });
    return look.done;
  }

  private async compareVersion(): Promise<void> {
    // After an error, the values are read again, and their queries report it.
    const version = await this.source.outsideVersion().catch(() => undefined);
    if (version === undefined || version !== this.version) this.dropAll();
    if (version !== undefined && this.version !== undefined && version !== this.version) announce(subjects);
    this.version = version;
  }

  private dropAll(): void {
    for (const key of this.values.keys()) this.drop(key);
  }
}

/** Prisma merges the queries of several callers before they reach the adapter, so reads are noted here. */
export const trackReads = (tracker: Tracker) =>
  Prisma.defineExtension({
    name: 'track-reads',
    query: {
      $allOperations({ model, args, query }) {
        tracker.read(model, args);
        return query(args);
      },
    },
  });
