import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { crash, onHost } from '@/lib/testing/ssh/sandbox';
import { line, median, verdict } from './measure';
import type { Times } from './restart-side';

/** Measures the Deck of a checkout, and empties the hosts again. */
async function measure(name: string, cwd: string): Promise<Times> {
  const args = [...process.execArgv, resolve('bench/restart-side.ts')];
  const output = execFileSync(process.execPath, args, { cwd, encoding: 'utf8' });
  const times = JSON.parse(output.trim().split('\n').at(-1) ?? '') as Times;
  console.log(line(`${name}: review`, times.reviews));
  console.log(line(`${name}: rolling restart`, times.restarts));
  const empty = `${crash('pgrep -f "[d]olphindb.*-mode "')}; rm -rf /opt/dolphindb*`;
  await Promise.all([0, 1, 2].map((host) => onHost(host, empty)));
  return times;
}

/** Times the review and the run of a rolling restart, and compares them with the checkout that BENCH_BASELINE names. */
export async function benchRestart(): Promise<void> {
  console.log('\nrestarting 12 nodes on three hosts, one at a time…');
  const other = process.env.BENCH_BASELINE;
  const baseline = other ? await measure('baseline', other) : undefined;
  const own = await measure('Deck', '.');
  if (!baseline) return;
  const ratio = (of: keyof Times): number => median(own[of]) / median(baseline[of]);
  console.log(verdict('review : baseline', ratio('reviews'), { atMost: 1.2 }));
  console.log(verdict('rolling restart : baseline', ratio('restarts'), { atMost: 1.2 }));
}
