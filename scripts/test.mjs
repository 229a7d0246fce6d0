// npm test: the whole check, from a fresh clone. Ends with one line: `N passed, N failed`.
// --only verify|unit|integration|e2e runs one part (and what it needs). --all adds the slow files that phases.mjs lists.
// --strict fails where SeaweedFS or the release's Node.js is missing, instead of skipping their tests.
import { mkdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { runChild, stopAll } from './child.mjs';
import { ownFiles } from './own-files.mjs';
import { phases, skippedIn } from './phases.mjs';
import { checkNode, fail, root } from './prepare.mjs';
import { evaluateRun, readReport, sum, summary } from './results.mjs';

const PARTS = ['verify', 'unit', 'integration', 'e2e'];
/** Tests wait for hosts and browsers half of the time. */
const WORKERS = availableParallelism() + 1;
/** If more files than this fail, it is not flakiness. */
const MAX_REPEATED = 12;
const SLOWEST_SHOWN = 15;
const NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --require ${JSON.stringify(path.join(root, 'scripts/short-lived.cjs'))}`;

let total = sum([]);
const told = [];
const timed = [];
const doubtful = [];
const flaky = [];
const broken = [];
const skipped = new Set();
const done = new Set();
const failed = new Set();

function chosenOptions() {
  const words = process.argv.slice(2);
  const rest = words.filter((word) => word !== '--all' && word !== '--strict');
  const found = /^(?:--only (\w+))?$/.exec(rest.join(' '));
  if (!found || (found[1] && !PARTS.includes(found[1])))
    fail(`usage: npm test [-- [--all] [--strict] [--only ${PARTS.join('|')}]]`);
  return { all: words.includes('--all'), strict: words.includes('--strict'), part: found[1] };
}

/** Runs the phase, or some of its files, and evaluates its report. The report is kept in this run's folder. */
async function run(phase, files, name) {
  const location = path.join(folder, name.replace(/[^\w.]+/g, '-'));
  const start = Date.now();
  const report = `${location}.jsonl`;
  const { problem } = await runChild(phase.command(files, location), {
    // Tests contact no external server, and every Node process would load these certificates at startup.
    env: { DECK_REPORT: report, NODE_OPTIONS, ...(files.length > 0 && { NODE_EXTRA_CA_CERTS: undefined }) },
    label: name,
  });
  const results = readReport(report);
  const evaluated = evaluateRun(files, results, problem);
  timed.push(...results);
  const seconds = ((Date.now() - start) / 1000).toFixed(0).padStart(5);
  told.push(
    `  ${name.padEnd(15)} ${seconds} s  ${summary(sum([evaluated.counts, ...evaluated.doubtful]))}${problem ? ` (${problem})` : ''}`,
  );
  return evaluated;
}

/** Runs the files of a phase that can run on this machine. Each other file counts as one skipped test. */
async function runPossible(phase) {
  const { files: left, note } = skippedIn(phase);
  if (note) skipped.add(note);
  total = sum([total, { skipped: left.length }]);
  const files = phase.files.filter((file) => !left.includes(file));
  // Without files, the test runner would run all that it finds.
  if (left.length > 0 && files.length === 0) return { counts: sum([]), doubtful: [] };
  return run(phase, files, phase.name);
}

async function runPhase(phase) {
  const missing = phase.needs.find((name) => failed.has(name));
  console.log(`\n== ${phase.name}${missing ? `: not run, "${missing}" failed` : ''}`);
  const evaluated = missing ? { counts: sum([{ failed: 1 }]), doubtful: [] } : await runPossible(phase);
  total = sum([total, evaluated.counts]);
  doubtful.push(...evaluated.doubtful.map((each) => ({ ...each, phase })));
  if (evaluated.counts.failed > 0) failed.add(phase.name);
  done.add(phase.name);
}

/** Takes phases off the list one at a time, each once its prerequisites are done. */
async function work(waiting, running) {
  while (waiting.length > 0 && !interrupted) {
    const next = waiting.findIndex(({ needs }) => needs.every((name) => done.has(name)));
    if (next < 0) {
      await Promise.race(running);
      continue;
    }
    const [phase] = waiting.splice(next, 1);
    const ended = runPhase(phase).finally(() => running.delete(ended));
    running.add(ended);
    await ended;
  }
}

/** Reruns a failed file alone, unless too many failed for load to be the cause. */
async function runAgain({ phase, ...before }) {
  const again = doubtful.length <= MAX_REPEATED && !interrupted;
  const evaluated = again
    ? await run(phase, [before.file], `${before.file} alone, from ${phase.name}`)
    : { doubtful: [before] };
  const counts = sum([evaluated.counts ?? {}, ...evaluated.doubtful]);
  total = sum([total, counts]);
  const list = counts.failed === 0 ? flaky : broken;
  list.push(`${before.file}\n${before.failure.trim()}`.replaceAll('\n', '\n    '));
}

function slowest() {
  const files = timed.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_SHOWN);
  return files.map(({ file, seconds }) => `  ${seconds.toFixed(0).padStart(5)} s  ${file}`);
}

/** However the process exits, the last line reports the result. */
process.on('exit', (code) => {
  if (code !== 0 && total.failed === 0) total.failed = 1;
  if (told.length > 0) {
    console.log(`\n${told.join('\n')}\n\nslowest files\n${slowest().join('\n')}\n`);
    for (const text of broken) console.log(`failed: ${text}\n`);
    for (const text of flaky) console.log(`flaky, passed when run alone: ${text}\n`);
    for (const note of skipped) console.log(`skipped: ${note}\n`);
    console.log(`reports: ${path.relative(root, folder)}`);
  }
  console.log(`${flaky.length} flaky ${flaky.length === 1 ? 'file' : 'files'}`);
  console.log(summary(total));
  if (total.failed > 0) process.exitCode = 1;
});

const options = chosenOptions();
checkNode();
const folder = path.join(root, 'test-results', new Date().toISOString().slice(0, 19).replaceAll(':', '-'));
mkdirSync(folder, { recursive: true });
let interrupted = false;
function interrupt() {
  interrupted = true;
  void stopAll();
}
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, interrupt);
// npm forwards a signal to its shell, which dies without signalling this process.
const parent = process.ppid;
const watch = setInterval(() => process.ppid !== parent && interrupt(), 500).unref();
// The reader of our output may be gone too.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
try {
  const waiting = phases(ownFiles(), options);
  const running = new Set();
  await Promise.all(Array.from({ length: WORKERS }, () => work(waiting, running)));
  for (const each of doubtful) await runAgain(each);
} finally {
  clearInterval(watch);
}
if (interrupted) total.failed = Math.max(1, total.failed);
