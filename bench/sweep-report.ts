import path from 'node:path';
import { beside, DETAIL_LINES } from './measure';
import { type Figures, type Result, ROW_KINDS, type Row, SCENES } from './sweep-types';

type Measured = Result & { figures: Figures };

const TOP = Number(process.env.BENCH_TOP ?? 8);
const COLUMNS: [keyof Figures, heading: string, digits: number][] = [
  ['seconds', 'median s', 2],
  ['worst', 'worst s', 2],
  ['withoutNodes', 'no nodes', 2],
  ['calls', 'calls', 0],
  ['commands', 'commands', 0],
  ['queries', 'queries', 0],
  ['processes', 'processes', 0],
];

const label = (text: string): string => `  ${text.slice(0, 62).padEnd(62)}`;
const cells = (of: (column: (typeof COLUMNS)[number]) => string): string =>
  COLUMNS.map((column) => of(column).padStart(10)).join('');
const heading = (text: string): void => console.log(`\n${text.padEnd(64)}${cells(([, name]) => name)}`);
const figuresLine = (name: string, figures: Figures): string =>
  label(name) + cells(([key, , digits]) => figures[key].toFixed(digits));
const top = <T>(all: T[], size: (each: T) => number): T[] =>
  all.toSorted((a, b) => size(b) - size(a)).slice(0, TOP);

/** Finds the same row in another scene or checkout. */
const twin = (all: Measured[], row: Measured, other: Partial<Result>): Measured | undefined => {
  const { checkout, scene, kind, name } = { ...row, ...other };
  return all.find(
    (each) => each.checkout === checkout && each.scene === scene && each.kind === kind && each.name === name,
  );
};

function printRow(all: Measured[], row: Measured, baselines: string[]): void {
  console.log(`${figuresLine(row.name, row.figures)}  ${row.note?.slice(0, 80) ?? ''}`.trimEnd());
  for (const checkout of baselines) {
    const other = twin(all, row, { checkout });
    if (!other) continue;
    const ratio = (key: keyof Figures): string => beside([row.figures[key] / other.figures[key]], 2);
    console.log(
      `${figuresLine(`  ${path.basename(checkout)}`, other.figures)}  ${other.note ?? ''}`.trimEnd(),
    );
    console.log(label('    ratio') + cells(([key]) => ratio(key)));
  }
  if (DETAIL_LINES > 0) console.log(row.details?.join('\n'));
}

/** Returns what a row's scene adds to each figure of the new cluster. */
function growth(all: Measured[], row: Measured): Figures | undefined {
  const first = twin(all, row, { scene: 'new' });
  if (!first) return undefined;
  const added = { ...row.figures };
  for (const [key] of COLUMNS) added[key] -= first.figures[key];
  return added;
}

function printGrowth(all: Measured[], rows: Measured[], baselines: string[], title: string): void {
  const grown = rows.filter((row) => row.scene !== 'new' && growth(all, row));
  if (grown.length === 0) return;
  heading(title);
  for (const row of top(grown, (each) => growth(all, each)?.seconds ?? 0))
    for (const side of [row, ...baselines.flatMap((checkout) => twin(all, row, { checkout }) ?? [])]) {
      const added = growth(all, side);
      if (!added) continue;
      const { delayMs } = SCENES[row.scene];
      const trips = delayMs > 0 ? `  ${((added.seconds * 1000) / delayMs).toFixed(0)} round trips` : '';
      console.log(figuresLine(side === row ? row.name : `  ${path.basename(side.checkout)}`, added) + trips);
    }
}

function printNotRun(rows: Pick<Row, 'kind' | 'name' | 'skip'>[]): void {
  const byReason = new Map<string, Set<string>>();
  for (const { kind, name, skip } of rows)
    if (skip) byReason.set(skip, (byReason.get(skip) ?? new Set<string>()).add(`${kind} ${name}`));
  if (byReason.size > 0) console.log('\nNot run');
  for (const [reason, names] of byReason) console.log(`  ${reason}\n    ${[...names].join(', ')}`);
}

/** Prints the slowest rows of each scene and kind, those that grow most, and what was not run. */
export function printSweep(results: Result[], notRun: Row[], [own, ...baselines]: string[]): void {
  const all = results.filter((each): each is Measured => each.figures !== undefined);
  for (const scene of new Set(all.map((each) => each.scene)))
    for (const kind of ROW_KINDS) {
      const rows = all.filter((each) => each.checkout === own && each.scene === scene && each.kind === kind);
      if (rows.length === 0) continue;
      heading(`${scene}, ${kind}: the slowest of ${rows.length}`);
      for (const row of top(rows, ({ figures }) => figures.worst)) printRow(all, row, baselines);
      printGrowth(all, rows, baselines, `${scene}, ${kind}: the most added to the new cluster's`);
    }
  printNotRun([...results.filter(({ checkout }) => checkout === own), ...notRun]);
}
