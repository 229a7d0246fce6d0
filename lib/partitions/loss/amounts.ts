import type { DatedChunk, Span } from '@/lib/cluster/time-partitions/types';
import { groupBy } from '@/lib/core/group-by';
import type { Amount, NotHeld, TableLoss } from './types';

/** One table's rows in one chunk. */
export interface Piece {
  chunk: DatedChunk;
  table: string;
  rows: number;
}

export const piecesOf = (chunks: DatedChunk[]): Piece[] =>
  chunks.flatMap((chunk) => chunk.tables.map(({ name, rows }) => ({ chunk, table: name, rows })));

const sum = <T>(items: T[], of: (item: T) => number): number =>
  items.reduce((total, item) => total + of(item), 0);

const rowsIn = ({ tables }: DatedChunk): number => sum(tables, ({ rows }) => rows);

const bytesOf = ({ replicas }: DatedChunk, cold: boolean): number =>
  sum(replicas, ({ bytes, isCold }) => (isCold === cold ? bytes : 0));

function spanOver(chunks: DatedChunk[]): Span | undefined {
  const spans = chunks.flatMap(({ span }) => span ?? []);
  if (spans.length === 0) return undefined;
  return spans.reduce((a, b) => ({ start: Math.min(a.start, b.start), end: Math.max(a.end, b.end) }));
}

export const amountOf = (chunks: DatedChunk[]): Amount => ({
  partitions: chunks.length,
  rows: sum(chunks, rowsIn),
  hotBytes: sum(chunks, (chunk) => bytesOf(chunk, false)),
  coldBytes: sum(chunks, (chunk) => bytesOf(chunk, true)),
  span: spanOver(chunks),
});

const byTable = (pieces: Piece[]): [string, Piece[]][] =>
  [...groupBy(pieces, ({ table }) => table)].sort(([a], [b]) => (a < b ? -1 : 1));

export function tableLosses(chunks: DatedChunk[]): TableLoss[] {
  const share = ({ chunk, rows }: Piece): number =>
    rowsIn(chunk) > 0 ? rows / rowsIn(chunk) : 1 / chunk.tables.length;
  return byTable(piecesOf(chunks)).map(([name, own]) => ({
    name,
    partitions: own.length,
    rows: sum(own, ({ rows }) => rows),
    hotBytes: Math.round(sum(own, (piece) => bytesOf(piece.chunk, false) * share(piece))),
    coldBytes: Math.round(sum(own, (piece) => bytesOf(piece.chunk, true) * share(piece))),
    span: spanOver(own.map(({ chunk }) => chunk)),
  }));
}

const monthOf = (time: number): string => new Date(time).toISOString().slice(0, 7);

export const notHeldOf = (pieces: Piece[]): NotHeld[] =>
  byTable(pieces).map(([table, own]) => {
    const chunks = own.map(({ chunk }) => chunk);
    const months = [...new Set(chunks.flatMap(({ span }) => (span ? monthOf(span.start) : [])))].sort();
    const span = spanOver(chunks);
    const lastMonth = span && monthOf(span.end - 1);
    return { table, partitions: own.length, months, ...(lastMonth !== months.at(-1) && { lastMonth }) };
  });
