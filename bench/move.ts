import { line, median, verdict } from './measure';
import type { Times } from './move-side';
import { measureSide } from './side';

async function measure(name: string, cwd: string): Promise<number> {
  const { down, runs } = await measureSide<Times>('bench/move-side.ts', cwd);
  console.log(line(`${name}: node down`, down));
  console.log(line(`${name}: whole move`, runs));
  return median(down);
}

/** Times a node's downtime while its volume moves, and compares it with the checkout that BENCH_BASELINE names. */
export async function benchMove(): Promise<void> {
  console.log('\nmoving a volume, of which 1% changes…');
  const other = process.env.BENCH_BASELINE;
  const baseline = other ? await measure('baseline', other) : undefined;
  const own = await measure('Deck', '.');
  if (baseline) console.log(verdict('node down : baseline', own / baseline, { atMost: 0.2 }));
}
