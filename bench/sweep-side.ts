// One scene of the sweep for one checkout.
// usage: in a sandbox, with the checkout as the working directory and the counter's variables: SCENE ROWS RESULTS
import { execFileSync } from 'node:child_process';
import { appendFileSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { hosts, sandbox } from '../e2e/support/hosts';
import { countOf, type Entry, mostFrequent, readLog } from './counter/log';
import { type Answer, answeringMs } from './counter/waits';
import { countProcesses } from './host-processes';
import { DETAIL_LINES, median, SETTLE_SECONDS } from './measure';
import { cookieFor, dropProxy } from './status-deck';
import { setStage } from './sweep-scene';
import { taskOf } from './sweep-tasks';
import { type Figures, type Result, type Row, SCENES, type Scene } from './sweep-types';

interface Round {
  seconds: number;
  withoutNodes: number;
  processes: number;
  entries: Entry[];
  note: string | undefined;
}

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 3);
const [scene, rowsFile = '', resultsFile = ''] = process.argv.slice(2) as [Scene, ...string[]];
const { tables, delayMs } = SCENES[scene];
const log = process.env.COUNT_LOG ?? '';
const answersLog = `${log}.answers`;

dropProxy();
// Before Deck connects, because the link replaces the sandbox's own network device.
if (delayMs > 0) execFileSync('bash', [sandbox('SH'), 'delay', '0'], { stdio: 'ignore' });
const stage = await setStage(tables);
if (delayMs > 0) execFileSync('bash', [sandbox('SH'), 'delay', String(delayMs)], { stdio: 'ignore' });
process.env.DECK_DATA = stage.deck.server.dataDir;
const cookie = await cookieFor('walker');
const processes = countProcesses(hosts);

async function round(row: Row): Promise<Round> {
  const task = await taskOf(stage, row, cookie);
  for (const file of [log, answersLog]) truncateSync(file);
  const before = await processes();
  const from = Date.now();
  const note = await task();
  const to = Date.now();
  // A run works in the background, so an operation's figures include the background jobs.
  const isCaused = ({ requestAt = 0 }: Pick<Entry, 'requestAt'>): boolean =>
    row.kind === 'operation' || requestAt >= from;
  const nodesMs = answeringMs(readLog<Answer>(answersLog).filter(isCaused), { from, to });
  return {
    note,
    seconds: (to - from) / 1000,
    withoutNodes: (to - from - nodesMs) / 1000,
    entries: readLog(log).filter(isCaused),
    processes: (await processes()) - before,
  };
}

async function measure(row: Row): Promise<Partial<Result>> {
  const rounds: Round[] = [];
  const isRun = row.kind === 'operation' && !row.line;
  for (let n = 0; n < (isRun ? 1 : ROUNDS); n++) rounds.push(await round(row));
  // A later round may be answered from a cache.
  const most = (of: (round: Round) => number): number => Math.max(...rounds.map(of));
  const figures: Figures = {
    seconds: median(rounds.map(({ seconds }) => seconds)),
    worst: most(({ seconds }) => seconds),
    withoutNodes: most(({ withoutNodes }) => withoutNodes),
    calls: most(({ entries }) => countOf(entries, 'calls')),
    commands: most(({ entries }) => countOf(entries, 'commands')),
    queries: most(({ entries }) => countOf(entries, 'queries')),
    processes: median(rounds.map((each) => each.processes)),
  };
  const { note, entries } = rounds[0]!;
  return { figures, ...(note && { note }), details: mostFrequent(entries, DETAIL_LINES || 5) };
}

try {
  await wait(SETTLE_SECONDS * 1000);
  for (const row of JSON.parse(readFileSync(rowsFile, 'utf8')) as Row[]) {
    const outcome = await measure(row).catch((error: Error) => ({ skip: error.message.slice(0, 300) }));
    const result: Result = { checkout: process.cwd(), scene, kind: row.kind, name: row.name, ...outcome };
    appendFileSync(resultsFile, `${JSON.stringify(result)}\n`);
  }
} finally {
  await stage.deck.server.remove();
  for (const file of [log, answersLog]) rmSync(file, { force: true });
}
process.exit(0);
