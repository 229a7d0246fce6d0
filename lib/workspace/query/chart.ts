import type { Cell } from '@/lib/protocols/dolphindb/value';
import { cellText, type DdbTable } from './as-table';

/** The columns to draw, by name. `chartOf` fills in missing or unknown ones. */
export interface ChartOptions {
  kind?: 'lines' | 'bars';
  /** The x-axis column; empty for the row number. */
  x?: string;
  values?: string[];
  /** Draws one line per distinct value of this column; empty for no grouping. */
  by?: string;
  /** Whether to use a second y-axis when series differ greatly in magnitude. */
  twoScales?: boolean;
}

export interface Chart extends Required<ChartOptions> {
  /** The unit of `at`: ms since 1970 by the server's clock, plain numbers, or indexes into `labels`. */
  scale: 'time' | 'number' | 'labels';
  at: number[];
  labels: string[];
  /** null for NULL, undefined where only other lines have a point. */
  lines: { name: string; values: (number | null | undefined)[]; right?: boolean }[];
  /** The lines differ so much that a second y-axis helps. Lines that use it are marked `right`. */
  uneven: boolean;
  /** Series omitted to keep the chart readable. */
  omitted: number;
}

/** A result, or every `step`th of its rows. */
export interface Points {
  table: DdbTable;
  step: number;
}

const maxCells = 200_000;
const maxPoints = 5000;
const maxLines = 8;

/** Returns evenly spaced rows of a result, as many as a chart can show. `page` returns the rows from an offset. */
export function pointsOf(page: (offset: number, limit: number) => DdbTable | undefined): Points | undefined {
  const first = page(0, 1);
  if (!first) return undefined;
  const { columns, total } = first;
  const max = Math.min(maxPoints, Math.ceil(maxCells / columns.length));
  const step = Math.max(1, Math.ceil(total / max));
  const rows =
    step === 1
      ? (page(0, max)?.rows ?? [])
      : Array.from({ length: Math.ceil(total / step) }, (_, i) => page(i * step, 1)?.rows[0] ?? []);
  return { table: { ...first, rows }, step };
}

type IsType = (type: string) => boolean;
/** Returns whether a DolphinDB type name is numeric. */
export const isNumeric: IsType = (type) => /^(SHORT|INT|LONG|FLOAT|DOUBLE|DECIMAL\d*)$/.test(type);
const isTemporal: IsType = (type) => /^(NANO)?(DATE|MONTH|TIME|MINUTE|SECOND)(TIME|STAMP|HOUR)?$/.test(type);
const isText: IsType = (type) => /^(STRING|SYMBOL|CHAR|BOOL)$/.test(type);

const notation = /^(?:(\d{4,})\.(\d\d)(?:\.(\d\d))?M?)?[ T]?(?:(\d\d)(?::(\d\d)(?::(\d\d)(\.\d{3})?)?)?)?/;

/** Returns a DolphinDB temporal value as ms since 1970, or as ms since midnight for a time of day. */
function momentOf(text: string): number {
  const parts = notation.exec(text)?.slice(1) ?? [];
  const [year = 1970, month = 1, day = 1, hour = 0, minute = 0, second = 0, rest = 0] = parts.map((part) =>
    part === undefined ? undefined : Number(part),
  );
  return Date.UTC(year, month - 1, day, hour, minute, second, rest * 1000);
}

function numberOf(cell: Cell | undefined): number | null {
  const number = cell === null || typeof cell === 'object' ? Number.NaN : Number(cell);
  return Number.isFinite(number) ? number : null;
}

function completed({ columns, rows }: DdbTable, request: ChartOptions): Required<ChartOptions> | undefined {
  const known = (name?: string) => name === '' || columns.some((column) => column.name === name);
  const first = (is: IsType, not?: string) =>
    columns.find(({ name, type }) => name !== not && is(type))?.name;
  const chosen = (name: string | undefined, or: () => string | undefined) =>
    name !== undefined && known(name) ? name : (or() ?? '');
  const x = chosen(request.x, () => first(isTemporal) ?? first(isText));
  const value = first(isNumeric, x) ?? first(isNumeric);
  if (value === undefined) return undefined;
  const along = columns.findIndex(({ name }) => name === x);
  const repeats = () => new Set(rows.map((row) => row[along])).size < rows.length;
  const by = chosen(request.by, () => (along >= 0 && repeats() ? first(isText, x) : undefined));
  const values = request.values?.filter(known) ?? [];
  const kind = request.kind ?? (isText(columns[along]?.type ?? '') ? 'bars' : 'lines');
  const twoScales = request.twoScales ?? true;
  return { kind, x, by, twoScales, values: values.length > 0 ? values : [value] };
}

interface Point {
  at: number;
  label: string;
  /** Index among the points of its group that share an x position. */
  nth: number;
  group: string;
  row: Cell[];
}

/** Returns each row's x position, omitting rows without one. */
function resolved({ table, step }: Points, x: number, by: number): Point[] {
  const type = table.columns[x]?.type ?? '';
  const order = new Map<string, number>();
  const times = new Map<string, number>();
  const next = (key: string) => {
    const nth = times.get(key) ?? 0;
    times.set(key, nth + 1);
    return nth;
  };
  return table.rows.flatMap((row, i) => {
    const label = x < 0 ? String(i * step + 1) : cellText(row[x], type);
    if (!order.has(label)) order.set(label, order.size);
    const at =
      x < 0 || isNumeric(type)
        ? numberOf(label === '' ? null : label)
        : isTemporal(type)
          ? label && momentOf(label)
          : order.get(label);
    if (typeof at !== 'number') return [];
    const group = by < 0 ? '' : cellText(row[by], table.columns[by]?.type);
    return { at, label, nth: next(`${at} ${group}`), group, row };
  });
}

const farApart = 20;

/**
 * Returns, for each line, whether the widest gap between the lines' peaks separates it from the first line. All
 * false if their magnitudes are similar.
 */
function apart(lines: Chart['lines']): boolean[] {
  const sizes = lines.map(({ values }) =>
    values.reduce<number>((max, value) => Math.max(max, Math.abs(value ?? 0)), 0),
  );
  const sorted = sizes.filter((size) => size > 0).sort((a, b) => a - b);
  const gaps = sorted.slice(1).map((size, i) => ({ size, ratio: size / (sorted[i] ?? size) }));
  const widest = gaps.reduce((a, b) => (b.ratio > a.ratio ? b : a), { size: 0, ratio: 1 });
  const isLarge = (size = 0) => size >= widest.size;
  return sizes.map((size) => widest.ratio >= farApart && size > 0 && isLarge(size) !== isLarge(sizes[0]));
}

/** Returns the chart of a result; undefined for one without numbers. */
export function chartOf(points: Points, request: ChartOptions): Chart | undefined {
  const { columns } = points.table;
  const choice = completed(points.table, request);
  if (!choice) return undefined;
  const { kind, x, by, values, twoScales } = choice;
  const columnOf = (name: string) => columns.findIndex((column) => column.name === name);
  const all = resolved(points, columnOf(x), by === '' ? -1 : columnOf(by));
  all.sort((a, b) => a.at - b.at || a.nth - b.nth);
  const slotKey = ({ at, nth }: Point) => `${at} ${nth}`;
  const locations = new Map(all.map((point) => [slotKey(point), point]));
  const slots = new Map([...locations.keys()].map((key, slot) => [key, slot]));
  const groups = [...new Set(all.map(({ group }) => group))];
  const lines = values.flatMap((value) => groups.map((group) => ({ value, group })));
  const drawn = lines.slice(0, maxLines).map(({ value, group }) => {
    const cells: (number | null | undefined)[] = Array(slots.size).fill(undefined);
    for (const point of all)
      if (point.group === group) cells[slots.get(slotKey(point)) ?? 0] = numberOf(point.row[columnOf(value)]);
    const name = values.length > 1 || !group ? `${group} ${value}`.trim() : group;
    return { name, values: cells };
  });
  const right = apart(drawn);
  const type = columns[columnOf(x)]?.type ?? 'LONG';
  const scale =
    kind === 'bars' ? 'labels' : isTemporal(type) ? 'time' : isNumeric(type) ? 'number' : 'labels';
  return {
    ...choice,
    scale,
    at: [...locations.values()].map(({ at }, slot) => (scale === 'labels' ? slot : at)),
    labels: [...locations.values()].map(({ label }) => label),
    lines: drawn.map((line, i) => (twoScales && right[i] ? { ...line, right: true } : line)),
    uneven: right.includes(true),
    omitted: lines.length - drawn.length,
  };
}
