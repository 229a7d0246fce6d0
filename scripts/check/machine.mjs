// Prepares this machine for the chosen tests, and runs batches on it.
import { rmSync } from 'node:fs';
import path from 'node:path';
import { root } from '../prepare.mjs';
import { runChild, runDownload, tailOf } from './child.mjs';
import { inSandbox, testCommand } from './commands.mjs';
import { missingPrograms } from './programs.mjs';
import { readReport, resultsOf } from './results.mjs';
import { ARCHIVE_TEST } from './select.mjs';
import { recordingOf } from './shell-step.mjs';

/** @import { Batch } from './batches.mjs' */
/** @import { FileReport, Result } from './results.mjs' */
/** @import { TestFile } from './select.mjs' */
/** @typedef {{ reason: string, isFault?: boolean }} Obstacle A fault is the code's. Anything else is the machine's. */

const PRELOADS = ['scripts/short-lived.cjs', 'scripts/shell/recorder.cjs'];
const NODE_OPTIONS = [
  process.env.NODE_OPTIONS ?? '',
  ...PRELOADS.map((file) => `--require ${JSON.stringify(path.join(root, file))}`),
].join(' ');

export class Machine {
  /** @type {Map<string, Promise<string | undefined>>} */
  #steps = new Map();

  /**
   * @param {TestFile[]} tests
   * @param {{ folder: string, signal: AbortSignal, progress: (line: string) => void }} check
   */
  constructor(tests, check) {
    this.programs = [...new Set(tests.flatMap(({ programs }) => programs))];
    // One build serves all tests: a second would replace the files of servers that are running.
    this.build = tests.some(({ file }) => file === ARCHIVE_TEST) ? 'standalone-build' : 'build';
    this.check = check;
    this.moduleCache = path.join(check.folder, 'modules');
    process.once('exit', () => rmSync(this.moduleCache, { recursive: true, force: true }));
  }

  /**
   * Runs a step of the preparation once. If it fails, returns why, with the end of its log.
   * @param {string} name
   * @param {string[]} command
   * @param {{ isDownload?: boolean, signal?: AbortSignal }} options
   */
  #step(name, command = [process.execPath, 'scripts/step.mjs', name], options = {}) {
    const { folder, progress } = this.check;
    const { isDownload = name === 'packages', signal = this.check.signal } = options;
    const run = async () => {
      progress(`preparing ${name}`);
      const log = path.join(folder, `${name}.log`);
      const start = isDownload ? runDownload : runChild;
      const problem = await start(command, { log, signal, env: { NODE_OPTIONS } });
      if (signal.aborted) this.#steps.delete(name);
      return problem && `Preparing ${name}: ${problem}\n${tailOf(log, 30)}`.trimEnd();
    };
    if (!this.#steps.has(name)) this.#steps.set(name, run());
    return this.#steps.get(name);
  }

  /**
   * Installs and builds what a test needs. Returns why it still cannot run, if so.
   * @param {TestFile} test
   * @param {AbortSignal} signal ends the building of a kind of host, which takes minutes and serves few tests
   * @returns {Promise<Obstacle | undefined>}
   */
  async prepare({ setup: { layer, hosts, docker, kind, onShippedNode }, programs }, signal) {
    const broken = (await this.#step('packages')) ?? (await this.#step('client'));
    if (broken) return { reason: broken, isFault: true };
    // If this check installs the release's Node.js, tests that prefer it wait for that.
    if (missingPrograms(onShippedNode ? this.programs : programs)) {
      const problem = await this.#step('programs', [
        process.execPath,
        'scripts/step.mjs',
        'programs',
        ...this.programs,
      ]);
      const missing = missingPrograms(programs);
      if (missing) return { reason: problem ? `${missing}\n${problem}` : missing };
    }
    if (hosts > 0) {
      const trial = [...inSandbox({ hosts: 1, docker, kind, version: 'none' }), 'true'];
      const problem = await (kind
        ? this.#step(`sandbox-${kind}`, ['env', 'SANDBOX_VERBOSE=1', ...trial], { isDownload: true, signal })
        : this.#step(docker ? 'docker' : 'sandbox', trial));
      if (problem)
        return { reason: `The sandbox does not start. Run the tests as root on Debian.\n${problem}` };
    }
    const unbuilt = layer === 'e2e' && (await this.#step(this.build));
    return unbuilt ? { reason: unbuilt, isFault: true } : undefined;
  }

  /**
   * @param {Batch} batch
   * @param {AbortSignal} signal ends the batch early
   * @returns {Promise<Result[]>}
   */
  async run({ name, setup, tests }, signal) {
    const base = path.join(this.check.folder, name);
    const report = `${base}.jsonl`;
    const log = `${base}.log`;
    /** @type {FileReport[] | undefined} Tests that fail because their hosts are being stopped do not count. */
    let beforeAbort = signal.aborted ? [] : undefined;
    signal.addEventListener('abort', () => {
      beforeAbort = readReport(report);
    });
    const command = testCommand(
      setup,
      tests.map(({ file }) => file),
      base,
    );
    const env = {
      DECK_REPORT: report,
      TEST_SHELL_LOG: recordingOf(log),
      TEST_MODULE_CACHE: this.moduleCache,
      NODE_COMPILE_CACHE: path.join(this.moduleCache, 'bytecode'),
      NODE_OPTIONS,
      // Tests contact no external server, and every Node process would load these certificates at startup.
      NODE_EXTRA_CA_CERTS: undefined,
      // Playwright sets FORCE_COLOR. With both, Node adds a warning to the output of the commands under test.
      ...(setup.layer === 'e2e' && { NO_COLOR: undefined }),
    };
    const problem = await runChild(command, { log, signal, env });
    const results = resultsOf(tests, beforeAbort ?? readReport(report), { problem, wasCut: signal.aborted });
    return results.map((result) => ({ ...result, log }));
  }
}
