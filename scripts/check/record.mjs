// Remembers when each test file last passed on this machine, and on which code. All clones share the record.
import { lstatSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { ownFiles } from '../own-files.mjs';
import { digest, root } from '../prepare.mjs';
import { isCoreGap } from './core.mjs';

/** @import { Result } from './results.mjs' */
/** @import { TestFile } from './select.mjs' */
/** @typedef {{ at: number, code?: string }} Pass `at` is when its check began. */

/** Variables that begin with these words choose the database, the hosts or the cases, or rewrite expected results. */
const SETTINGS =
  /^(ALL_LAUNCHERS|BACKUP_MODEL|BUSY|DECK_TEST|HAND_BUILT|LIFECYCLE|PRODUCTION|RECORD|REHEARSAL|SANDBOX|SIMULATOR|TZ|UPDATE)(_|$)/;

/** @returns {string} */
export function recordFile() {
  const { XDG_CACHE_HOME: cache = '' } = process.env;
  return path.join(path.isAbsolute(cache) ? cache : `${homedir()}/.cache`, 'dolphindb-deck/test-passes.json');
}

/**
 * Identifies what a check tests: the files, whether committed or not, the Node.js version and the tests' settings.
 * @param {string[]} files
 * @returns {string}
 */
export function codeDigest(files = ownFiles()) {
  const settings = Object.entries(process.env).filter(([name]) => SETTINGS.test(name));
  const contents = files.toSorted().flatMap((file) => {
    const location = path.resolve(root, file);
    const stats = lstatSync(location);
    return [file, String(stats.mode & 0o100), stats.isFile() ? readFileSync(location) : ''];
  });
  return digest([process.version, JSON.stringify(settings.sort()), ...contents]);
}

/** @type {(test: TestFile) => string} */
const keyOf = ({ file, setup }) => [file, setup.variant, setup.title && 'short'].filter(Boolean).join(' ');

/**
 * Leaves out what it cannot read, and times in the future, which would keep a file last in line.
 * @param {string} file
 * @returns {Map<string, Pass>}
 */
function readPasses(file) {
  try {
    const entries = Object.entries(JSON.parse(readFileSync(file, 'utf8')));
    return new Map(entries.filter(([, pass]) => typeof pass?.at === 'number' && pass.at <= Date.now()));
  } catch {
    return new Map();
  }
}

export class PassRecord {
  /**
   * @param {string} file
   * @param {() => string} currentCode
   */
  constructor(file, currentCode) {
    this.file = file;
    this.currentCode = currentCode;
    this.earlier = readPasses(file);
    /** @type {Pass} */
    this.pass = { at: Date.now(), code: currentCode() };
  }

  /** @type {(test: TestFile) => number} 0 if the file has no pass. */
  lastPass = (test) => this.earlier.get(keyOf(test))?.at ?? 0;

  /** @type {(test: TestFile) => boolean} */
  passedOnThisCode = (test) => this.earlier.get(keyOf(test))?.code === (this.pass.code ?? null);

  /**
   * Stores a batch's results. A failure removes the file's earlier pass. Returns why it could not, if so.
   * @param {Result[]} results
   * @returns {string | undefined}
   */
  note(results) {
    try {
      // After an edit during the check, nobody knows which code a test saw.
      if (this.currentCode() !== this.pass.code) this.pass = { at: this.pass.at };
      // Another check may have written since this one began.
      const passes = readPasses(this.file);
      for (const result of results) {
        const { test, passed, failed, notRun } = result;
        // A file that skipped itself has had its turn, but proved nothing.
        const isProof = passed > 0 && !isCoreGap(result);
        if (failed > 0) passes.delete(keyOf(test));
        else if (!notRun) passes.set(keyOf(test), isProof ? this.pass : { at: this.pass.at });
      }
      mkdirSync(path.dirname(this.file), { recursive: true });
      const draft = `${this.file}.${process.pid}`;
      writeFileSync(draft, JSON.stringify(Object.fromEntries(passes)));
      renameSync(draft, this.file);
      return undefined;
    } catch (error) {
      return `The results were not stored in ${this.file}: ${error instanceof Error ? error.message : error}`;
    }
  }
}
