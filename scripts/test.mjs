// npm test: runs from a fresh clone, and ends with one line, `N passed, N failed`. See check/README.md.
import { mkdirSync, mkdtempSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { batchesOf } from './check/batches.mjs';
import { closingReport } from './check/closing-report.mjs';
import { Machine } from './check/machine.mjs';
import { parseOptions, USAGE } from './check/options.mjs';
import { recentHistory } from './check/order.mjs';
import { codeDigest, PassRecord, recordFile } from './check/record.mjs';
import { sum, summary } from './check/results.mjs';
import { runBatches } from './check/schedule.mjs';
import { selectTests } from './check/select.mjs';
import { missingRecordings, SHELL_CHECK, startRecording } from './check/shell-step.mjs';
import { ownFiles } from './own-files.mjs';
import { checkNode, fail, root } from './prepare.mjs';

/** Tests wait for hosts and browsers half of the time. */
const WORKERS = availableParallelism() + 1;
/** This share of the budget is kept for ShellCheck, which runs last. */
const SHELL_SHARE = 0.02;

function readCommand() {
  // npm runs scripts in the repository's root, and names the user's directory in INIT_CWD.
  const typedIn = process.env.INIT_CWD?.startsWith(`${root}/`) ? process.env.INIT_CWD : process.cwd();
  try {
    const options = parseOptions(process.argv.slice(2), typedIn);
    return { ...options, tests: selectTests(ownFiles(), options) };
  } catch (error) {
    return fail(`${error instanceof Error ? error.message : error}\n${USAGE}`);
  }
}

/** @returns {AbortSignal} */
function interruption() {
  const controller = new AbortController();
  const interrupt = () => controller.abort('The check was interrupted.');
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, interrupt);
  // npm forwards a signal to its shell, which dies without signalling this process.
  const parent = process.ppid;
  setInterval(() => process.ppid !== parent && interrupt(), 500).unref();
  // The reader of our output may be gone too.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
  return controller.signal;
}

/** @param {string} line */
function progress(line) {
  console.log(`[${new Date(process.uptime() * 1000).toISOString().slice(11, 19)}] ${line}`);
}

checkNode();
const { tests: chosen, core, resume, strict, budgetMs, help } = readCommand();
if (help) {
  console.log(USAGE);
  process.exit(0);
}
const record = new PassRecord(recordFile(), codeDigest);
const tests = chosen.filter((test) => !(resume && record.passedOnThisCode(test)));
if (resume)
  progress(`already passed on this code: ${chosen.length - tests.length} of ${chosen.length} files`);
const reports = path.join(root, 'test-results');
mkdirSync(reports, { recursive: true });
const folder = mkdtempSync(`${reports}/${new Date().toISOString().slice(0, 19).replaceAll(':', '-')}-`);
const signal = interruption();
progress(`test files: ${tests.length}, logs: ${path.relative(root, folder)}`);
startRecording(folder, { code: record.pass.code, resume });

const machine = new Machine([...tests, SHELL_CHECK], { folder, signal, progress });
const batches = batchesOf(tests, budgetMs ? { ...recentHistory(), lastPass: record.lastPass } : undefined);
const check = { machine, record, workers: WORKERS, signal, progress, core, strict };
const results = await runBatches(batches, { ...check, budgetMs: budgetMs && budgetMs * (1 - SHELL_SHARE) });
const shellBatch = { name: 'shellcheck', setup: SHELL_CHECK.setup, quick: true, tests: [SHELL_CHECK] };
results.push(...missingRecordings(results), ...(await runBatches([shellBatch], check)));

const total = sum([...results, { failed: signal.aborted ? 1 : 0 }]);
progress('finished');
for (const section of closingReport(results)) console.log(`\n${section}`);
console.log(`\n${summary(total)}`);
process.exitCode = total.failed > 0 ? 1 : 0;
