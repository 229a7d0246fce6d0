import { countOf, during, type Entry, KINDS, type Kind, mostFrequent, type Period } from './counter/log';
import { beside, DETAIL_LINES, verdict } from './measure';

/** What one checkout did. Deck comes before its baseline. */
export interface Counted {
  name: string;
  entries: Entry[];
  periods: Period[];
}

interface Row {
  name: string;
  /** Undefined for a checkout that has no such step. */
  sides: (Entry[] | undefined)[];
}

const COLUMNS: Kind[] = ['statements', 'commands', 'queries', 'sessions'];
const WIDTH = 52;

const label = (name: string): string => `  ${name.slice(0, WIDTH).padEnd(WIDTH)}`;
const counts = ({ sides }: Row, kind: Kind): number[] =>
  sides.map((entries) => (entries ? countOf(entries, kind) : Number.NaN));

function ratio(row: Row, kind: Kind): number {
  const [own, baseline] = counts(row, kind);
  return Number(own) / Number(baseline);
}

function rowsOf(sides: Counted[], group: string | undefined, select = during): Row[] {
  const periodsOf = ({ periods }: Counted): Period[] => periods.filter((period) => period.group === group);
  return [...new Set(sides.flatMap(periodsOf).map(({ name }) => name))].map((name) => ({
    name,
    sides: sides.map((side) => {
      const period = periodsOf(side).find((each) => each.name === name);
      return period && select(side.entries, period);
    }),
  }));
}

function printTable(title: string, sides: Counted[], rows: Row[]): void {
  const width = beside(sides.map(() => 1)).length;
  const line = (name: string, cell: (kind: Kind) => string): string =>
    label(name) + COLUMNS.map((kind) => cell(kind).padStart(width + 4)).join('');
  console.log(`\n${title}${sides.length > 1 ? ' (Deck, baseline, ratio)' : ''}\n${line('', String)}`);
  for (const row of rows) console.log(line(row.name, (kind) => beside(counts(row, kind))));
  for (const {
    name,
    sides: [own = []],
  } of DETAIL_LINES > 0 ? rows : [])
    console.log([`\n  ${name}`, ...mostFrequent(own, DETAIL_LINES)].join('\n'));
}

export function printIdle(sides: Counted[]): void {
  printTable('one idle cluster of 12 nodes', sides, rowsOf(sides, 'idle'));
}

/** A timer keeps the request that started it, so the request too must be from this period. */
const requested: typeof during = (entries, period) =>
  during(entries, period).filter(({ requestAt = 0 }) => requestAt >= period.from);

export function printPages(sides: Counted[]): void {
  const sum = (name: string, rows: Row[]): Row => ({
    name,
    sides: sides.map((_, at) => rows.flatMap((row) => row.sides[at] ?? [])),
  });
  const ofCluster = (rows: Row[]): Row[] => rows.filter(({ name }) => name.startsWith('/clusters/'));
  for (const group of ['first visit', 'second visit']) {
    const rows = rowsOf(sides, group, requested);
    const all = sum('all cluster pages', ofCluster(rows));
    const gross = sum('the same, with background work', ofCluster(rowsOf(sides, group)));
    printTable(`pages with their own requests, ${group}`, sides, [...rows, all, gross]);
    if (sides.length < 2) continue;
    const worst = Math.max(...ofCluster(rows).map((row) => ratio(row, 'statements')));
    console.log(verdict('statements, all cluster pages', ratio(all, 'statements'), { atMost: 1 / 3 }));
    console.log(verdict('statements, worst cluster page', worst, { atMost: 1 / 3 }));
  }
}

export function printJourney(sides: Counted[]): void {
  const all: Row = {
    name: 'total, with the time outside the steps',
    sides: sides.map(({ entries }) => entries),
  };
  printTable('the journey', sides, [...rowsOf(sides, undefined), all]);
  console.log();
  for (const kind of KINDS.filter((each) => !COLUMNS.includes(each)))
    console.log(label(kind) + beside(counts(all, kind)));
  const seconds = sides.map(({ periods }) => (Number(periods.at(-1)?.to) - Number(periods[0]?.from)) / 1000);
  console.log(label('seconds') + beside(seconds));
  if (sides.length < 2) return;
  console.log(verdict('SSH commands : baseline', ratio(all, 'commands'), { atMost: 0.5 }));
  const [own, baseline] = sides.map(
    ({ entries }) => countOf(entries, 'commands') + countOf(entries, 'queries'),
  );
  console.log(verdict('the same, with queries', Number(own) / Number(baseline), { atMost: 0.5 }));
  console.log(verdict('node sessions : baseline', ratio(all, 'sessions'), { atMost: 0.5 }));
}
