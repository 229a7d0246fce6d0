// For vitest and Playwright. Writes a JSON line for each failure and each finished file at once. Their own JSON reporters
// write only at the end, so a batch that the time budget cuts off would count as skipped, and hide its failures from CI.
import { appendFileSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';

const COUNT_OF = { passed: 'passed', skipped: 'skipped' };
const plain = (error) => stripVTControlCharacters(error?.stack || error?.message || String(error));

/** A file's results so far. */
class File {
  counts = { passed: 0, failed: 0, skipped: 0 };
  failures = [];
  ms = 0;

  add(name, state, errors) {
    const outcome = COUNT_OF[state] ?? 'failed';
    this.counts[outcome]++;
    if (outcome === 'failed') this.failures.push([name, ...errors.map(plain)].join('\n'));
  }
}

function write(file, { counts, failures, ms }) {
  const line = { file: path.relative(process.cwd(), file), seconds: ms / 1000, ...counts, failures };
  appendFileSync(process.env.DECK_REPORT, `${JSON.stringify(line)}\n`);
}

function writeFailure(location, name, errors) {
  const file = new File();
  file.add(name, 'failed', errors);
  write(location, file);
}

export default class Reporter {
  #files = new Map();

  /** vitest. */
  onTestCaseResult(test) {
    const { state, errors } = test.result();
    if (state === 'failed') writeFailure(test.module.moduleId, test.fullName, errors);
  }

  /** vitest: a file is done. File-level errors come from imports and from hooks around all tests. */
  onTestModuleEnd(module) {
    const file = new File();
    for (const test of module.children.allTests()) {
      const { state, errors = [] } = test.result();
      if (state !== 'failed') file.add(test.fullName, state, errors);
    }
    const suites = [module, ...module.children.allSuites()];
    const errors = suites.flatMap((suite) => suite.errors());
    const [failedTest] = module.children.allTests('failed');
    if (errors.length > 0 || (module.state() === 'failed' && !failedTest))
      file.add('outside of the tests', 'failed', errors);
    const { collectDuration, duration } = module.diagnostic();
    file.ms = collectDuration + duration;
    write(module.moduleId, file);
  }

  /** Playwright. */
  onBegin(_config, suite) {
    for (const { location } of suite.allTests()) {
      const file = this.#files.get(location.file) ?? Object.assign(new File(), { left: 0 });
      file.left++;
      this.#files.set(location.file, file);
    }
  }

  /** Playwright: a file is done when all its tests are. */
  onTestEnd(test, { status, errors, duration }) {
    const file = this.#files.get(test.location.file);
    const name = test.titlePath().filter(Boolean).slice(1).join(' > ');
    if (status in COUNT_OF) file.add(name, status, errors);
    else writeFailure(test.location.file, name, errors);
    file.ms += duration;
    if (--file.left === 0) write(test.location.file, file);
  }

  printsToStdio() {
    return false;
  }
}
