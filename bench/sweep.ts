import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { VERSIONS } from '../e2e/explore/layouts';
import { counterEnv, readLog } from './counter/log';
import { printSweep } from './sweep-report';
import { withOperations } from './sweep-tasks';
import { type Result, ROW_KINDS, type Row, SCENES, type Scene } from './sweep-types';

const script = (name: string): string[] => [...process.execArgv, path.join(import.meta.dirname, name)];

function chosen<T extends string>(variable: string, all: readonly T[]): T[] {
  const asked = process.env[variable]?.split(',') ?? all;
  if (asked.some((each) => !all.includes(each as T))) throw new Error(`${variable} takes some of ${all}.`);
  return all.filter((each) => asked.includes(each));
}

function rowsOf(cwd: string): Row[] {
  const kinds = chosen('BENCH_KINDS', ROW_KINDS);
  const only = new RegExp(process.env.BENCH_ONLY ?? '');
  const listed = execFileSync(process.execPath, script('sweep-rows.ts'), { cwd, encoding: 'utf8' });
  const rows = withOperations(JSON.parse(listed));
  return rows.filter(({ kind, name }) => kinds.includes(kind) && only.test(`${kind} ${name}`));
}

/** Every checkout meets the sandbox and simulator of the one that is measured. Returns whether the scene was completed. */
async function runScene(own: string, cwd: string, args: string[], log: string): Promise<boolean> {
  // The daily backup would start a minute into the measurement.
  const settings = { ...counterEnv(log, { details: true }), DECK_BACKUP_KEEP: '0', DECK_LOG_LEVEL: 'error' };
  const env = Object.entries(settings).map((pair) => pair.join('='));
  const side = ['env', ...env, process.execPath, ...script('sweep-side.ts'), ...args];
  const sandbox = [path.join(own, 'e2e/sandbox/sandbox.sh'), 'with', '3', '--'];
  const child = spawn('bash', [...sandbox, ...side], {
    cwd,
    env: { ...process.env, SANDBOX_VERSION: VERSIONS.first },
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  const end = (): void => {
    child.kill();
    process.exit(1);
  };
  process.once('SIGTERM', end);
  const [code] = await once(child, 'exit');
  process.off('SIGTERM', end);
  return code === 0;
}

/** Times every page, reader, review and dry run, and the main operations, in each scene. */
export async function benchSweep(): Promise<void> {
  const { BENCH_CHECKOUT, BENCH_BASELINE, BENCH_LOGS } = process.env;
  const own = path.resolve(BENCH_CHECKOUT || '.');
  const checkouts = [
    own,
    ...(BENCH_BASELINE ? BENCH_BASELINE.split(',') : []).map((dir) => path.resolve(dir)),
  ];
  for (const cwd of checkouts)
    if (!existsSync(`${cwd}/.next/BUILD_ID`)) throw new Error(`The checkout in ${cwd} is not built.`);
  const scenes = chosen('BENCH_SCENES', ['new', '400', '4000', 'distant'] satisfies Scene[]);
  const rows = rowsOf(own);
  const runnable = rows.filter(({ skip }) => !skip);
  if (runnable.length === 0) throw new Error('BENCH_KINDS and BENCH_ONLY leave nothing to run.');
  const dir = path.resolve(BENCH_LOGS || mkdtempSync(path.join(tmpdir(), 'deck-sweep-')));
  mkdirSync(dir, { recursive: true });
  const rowsFile = path.join(dir, 'rows.json');
  const resultsFile = path.join(dir, 'results.jsonl');
  writeFileSync(rowsFile, JSON.stringify(runnable));
  writeFileSync(resultsFile, '');
  const failed: string[] = [];
  for (const scene of scenes)
    for (const cwd of checkouts) {
      console.log(`${scene}: ${runnable.length} rows, ${SCENES[scene].tables} tables, ${cwd}`);
      const isComplete = await runScene(
        own,
        cwd,
        [scene, rowsFile, resultsFile],
        path.join(dir, 'calls.log'),
      );
      if (!isComplete) failed.push(`${scene} in ${cwd}`);
    }
  const results = readLog<Result>(resultsFile);
  const notRun = rows.filter(({ skip }) => skip);
  writeFileSync(path.join(dir, 'sweep.json'), JSON.stringify({ results, notRun }, null, 2));
  printSweep(results, notRun, checkouts);
  console.log(`\nAll figures are in ${path.join(dir, 'sweep.json')}.`);
  if (failed.length > 0) throw new Error(`These scenes are incomplete: ${failed.join(', ')}.`);
}
