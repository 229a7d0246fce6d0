import type { Walk } from './cluster-side';
import { median, verdict } from './measure';
import { pagesOf } from './pages';
import { measureSide } from './side';

/** Returns the pages of a checkout that need no id but the cluster's. */
const plainPages = (cwd: string): string[] =>
  pagesOf(cwd, 'app/(console)').filter((page) => page !== '/' && !/\[(?!clusterId)|new\/\[/.test(page));

const sum = (values: number[]): number => values.reduce((all, value) => all + value, 0);

const FIGURES: [name: string, of: (walk: Walk) => number, target?: number][] = [
  ['MB after the start', ({ startMb }) => startMb],
  ['MB after the walk', ({ endMb }) => endMb, 0.8],
  ['ms for all first visits', ({ firstMs }) => sum(firstMs)],
  ['ms for the slowest one', ({ firstMs }) => Math.max(...firstMs)],
];

/** Measures a Deck with one cluster of twelve nodes: its memory, and the first visit to each page. */
export async function benchCluster(): Promise<void> {
  const other = process.env.BENCH_BASELINE;
  const pages = plainPages('.').filter((page) => plainPages(other || '.').includes(page));
  const measure = (cwd: string): Promise<Walk[]> => measureSide('bench/cluster-side.ts', cwd, pages);
  console.log(`\none cluster of 12 nodes, ${pages.length} pages${other ? '; the baseline comes first' : ''}`);
  const sides = [...(other ? [await measure(other)] : []), await measure('.')];
  const print = (name: string, of: (walk: Walk) => number): number[] => {
    const values = sides.map((walks) => median(walks.map(of)));
    console.log(`  ${name.padEnd(50)}${values.map((value) => value.toFixed(0).padStart(7)).join('')}`);
    return values;
  };
  for (const [at, page] of pages.entries()) print(page, ({ firstMs }) => firstMs[at] ?? 0);
  for (const [name, of, atMost] of FIGURES) {
    const [baseline = 0, own] = print(name, of);
    if (own && atMost) console.log(verdict('  Deck : baseline', own / baseline, { atMost }));
  }
}
