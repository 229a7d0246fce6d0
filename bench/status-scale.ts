import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { db } from '@/lib/platform/db/client';
import { storeCluster } from '@/lib/testing/rows';
import { administrator, arrange } from '../e2e/support/arrange';
import { baselineCpu } from './baseline';
import { benchScroll } from './scroll';
import { benchData, benchDeck } from './status-deck';
import { simulatedSpec, startSimulation } from './status-simulation';
import { Tab } from './status-tab';

const SECONDS = Number(process.env.BENCH_SECONDS ?? 60);
const ROWS_ON_SCREEN = 40;
const TICKS_PER_S = 100;

/** Returns the CPU time that a process has used, in seconds. */
export function cpuSeconds(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_S;
}

export function rssMegabytes(pid: number, field: 'VmRSS' | 'VmHWM' = 'VmRSS'): number {
  return (
    Number(new RegExp(`^${field}:\\s+(\\d+)`, 'm').exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) /
    1024
  );
}

async function measure(what: string, pid: number, tab: Tab | undefined): Promise<number> {
  const before = {
    cpu: cpuSeconds(pid),
    bytes: tab?.bytes ?? 0,
    figures: tab?.figures ?? 0,
    at: performance.now(),
  };
  await wait(SECONDS * 1000);
  const seconds = (performance.now() - before.at) / 1000;
  const cpu = ((cpuSeconds(pid) - before.cpu) / seconds) * 100;
  const bytes = ((tab?.bytes ?? 0) - before.bytes) / seconds / 1000;
  const figures = ((tab?.figures ?? 0) - before.figures) / seconds;
  console.log(
    `  ${what.padEnd(34)} ${cpu.toFixed(1).padStart(6)} % CPU ${rssMegabytes(pid).toFixed(0).padStart(6)} MB  ${bytes.toFixed(1).padStart(6)} kB/s to the tab  ${figures.toFixed(0).padStart(7)} figures/s`,
  );
  return cpu;
}

/** Leaves Deck and the simulated cluster running for manual inspection, or for the command in BENCH_RUN. */
export async function stay(url: string, clusterId: string): Promise<void> {
  const { username, password } = administrator;
  console.log(`\n  ${url}/clusters/${clusterId}   user ${username}, password ${password}`);
  const command = process.env.BENCH_RUN;
  if (!command) {
    console.log('  running until Ctrl-C');
    await new Promise((resolve) => process.once('SIGINT', resolve).once('SIGTERM', resolve));
    return;
  }
  const env = { BENCH_URL: url, BENCH_CLUSTER: clusterId, BENCH_USER: username, BENCH_PASSWORD: password };
  const child = spawn('sh', ['-c', command], { stdio: 'inherit', env: { ...process.env, ...env } });
  await once(child, 'exit');
}

/**
 * Measures what one open page costs Deck and the user, with 1,000 simulated nodes on 100 addresses and every metric
 * changing each second.
 */
export async function benchScale(): Promise<void> {
  const baseline = baselineCpu('scale');
  const dataDir = benchData();
  await arrange(dataDir);
  const spec = simulatedSpec();
  const { clusterId: id } = await storeCluster(spec, { name: 'thousand', deployedAt: new Date() });
  const { end } = await startSimulation(spec);
  const deck = await benchDeck(dataDir);
  try {
    if (process.env.BENCH_STAY || process.env.BENCH_RUN) return await stay(deck.url, id);
    console.log(
      `\n${spec.nodes.length} nodes on ${spec.hosts.length} addresses, every figure new each second, ${SECONDS} s each`,
    );
    const idle = await measure('nobody watches (every ten seconds)', deck.pid, undefined);
    const tab = new Tab(deck, id);
    await tab.shows('every node runs', ({ nodes }) => nodes.every(({ health }) => health === 'running'));
    await tab.show(spec.nodes.slice(0, ROWS_ON_SCREEN).map(({ alias }) => alias));
    await wait(5000);
    const watched = await measure(`one tab, ${ROWS_ON_SCREEN} rows on screen`, deck.pid, tab);
    tab.close();
    const ratios = [idle, watched].map((cpu, at) => (cpu / (baseline[at] ?? 0)).toFixed(2));
    if (baseline.length > 0)
      console.log(`  share of the baseline's CPU: ${ratios[0]} unwatched, ${ratios[1]} with one tab`);
    await benchScroll(deck, id);
  } finally {
    end();
    await db().$disconnect();
    await deck.remove();
  }
}
