// Writes each test file's result as one JSON line, at once, so that an aborted run loses nothing. For vitest and Playwright.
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

export default class Reporter {
  #files = new Map();

  #write(file, { counts, failures, ms }) {
    const line = { file: path.relative(process.cwd(), file), seconds: ms / 1000, ...counts, failures };
    appendFileSync(process.env.DECK_REPORT, `${JSON.stringify(line)}\n`);
  }

  /** vitest: a file is done. File-level errors come from imports and from hooks around all tests. */
  onTestModuleEnd(module) {
    const file = new File();
    for (const test of module.children.allTests()) {
      const { state, errors = [] } = test.result();
      file.add(test.fullName, state, errors);
    }
    const suites = [module, ...module.children.allSuites()];
    const errors = suites.flatMap((suite) => suite.errors());
    if (errors.length > 0 || (module.state() === 'failed' && file.counts.failed === 0))
      file.add('outside of the tests', 'failed', errors);
    const { collectDuration, duration } = module.diagnostic();
    file.ms = collectDuration + duration;
    this.#write(module.moduleId, file);
  }

  /** vitest: reports an unhandled error as a second line for the running file. */
  onTestRunEnd(_modules, errors) {
    for (const error of errors.filter((each) => each.VITEST_TEST_PATH)) {
      const file = new File();
      file.add('unhandled error', 'failed', [error]);
      this.#write(error.VITEST_TEST_PATH, file);
    }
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
    file.add(test.titlePath().filter(Boolean).slice(1).join(' > '), status, errors);
    file.ms += duration;
    if (--file.left === 0) this.#write(test.location.file, file);
  }

  printsToStdio() {
    return false;
  }
}
