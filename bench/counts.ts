import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type Checkout, checkouts } from './baseline';
import { counterEnv, type Period, readLog } from './counter/log';
import { type Counted, printIdle, printJourney, printPages } from './counts-report';

const PARTS = ['idle', 'pages', 'journey'];
const JOURNEY = [
  'node_modules/@playwright/test/cli.js',
  'test',
  'e2e/journey.spec.ts',
  `--reporter=dot,${path.resolve('bench/counter/steps-reporter.cjs')}`,
];

/** Runs Node.js in the checkout's own sandbox, because its journey expects its own simulator. */
async function runCounted({ name, cwd }: Checkout, args: string[], log: string): Promise<void> {
  for (const suffix of ['', '.steps', '.done']) rmSync(log + suffix, { force: true });
  const env = Object.entries(counterEnv(log, { details: true })).map((pair) => pair.join('='));
  const command = ['e2e/sandbox/sandbox.sh', 'with', '3', '--', 'env', ...env, process.execPath, ...args];
  const child = spawn('bash', command, { cwd, stdio: ['ignore', 'inherit', 'inherit'] });
  const end = (): boolean => child.kill();
  process.once('SIGTERM', end);
  const [code] = await once(child, 'exit');
  process.off('SIGTERM', end);
  if (code !== 0) throw new Error(`${name} failed, so its counts are incomplete.`);
  writeFileSync(`${log}.done`, '');
}

/** Runs the checkouts at the same time. Waits poll more often on a slow machine, and so both get the same one. */
async function count(dir: string, part: string, args: string[]): Promise<Counted[]> {
  const sides = checkouts().map(async (checkout): Promise<Counted> => {
    const { name } = checkout;
    const log = path.resolve(dir, `${part}-${name}.log`);
    if (name === 'baseline' && existsSync(`${log}.done`))
      console.log(`The baseline's counts are from ${log}.`);
    else await runCounted(checkout, args, log);
    return { name, entries: readLog(log), periods: readLog<Period>(`${log}.steps`) };
  });
  // One side's failure must not leave the other's sandbox running.
  await Promise.allSettled(sides);
  return Promise.all(sides);
}

/** Counts the SQL statements, SSH commands and node sessions of an idle minute, the main pages and the journey. */
export async function benchCounts(): Promise<void> {
  const { BENCH_PARTS, BENCH_LOGS, DECK_TEST_DATABASE } = process.env;
  const parts = BENCH_PARTS?.split(',') ?? PARTS;
  if (parts.some((part) => !PARTS.includes(part))) throw new Error(`BENCH_PARTS takes some of ${PARTS}.`);
  if (DECK_TEST_DATABASE === 'postgresql') throw new Error('Statements are counted only on SQLite.');
  const dir = BENCH_LOGS || mkdtempSync(path.join(tmpdir(), 'deck-counts-'));
  mkdirSync(dir, { recursive: true });
  try {
    const onCluster = parts.filter((part) => part !== 'journey');
    if (onCluster.length > 0) {
      const args = [...process.execArgv, path.resolve('bench/counts-side.ts'), ...onCluster];
      const sides = await count(dir, onCluster.join('-'), args);
      if (parts.includes('idle')) printIdle(sides);
      if (parts.includes('pages')) printPages(sides);
    }
    if (parts.includes('journey')) printJourney(await count(dir, 'journey', JOURNEY));
  } finally {
    if (!BENCH_LOGS) rmSync(dir, { recursive: true });
  }
}
