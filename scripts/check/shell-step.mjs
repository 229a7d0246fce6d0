// The last step of a check: ShellCheck on the commands that its tests made Deck render (ADR 008).
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { FAMILIES } from './core.mjs';
import { notRun } from './results.mjs';

/** @import { Result } from './results.mjs' */

/** @type {import('./select.mjs').TestFile} */
export const SHELL_CHECK = {
  file: 'scripts/shell-check.mjs',
  setup: { layer: 'verify', hosts: 0 },
  programs: ['shellcheck'],
  quick: true,
  core: true,
};

const SUFFIX = '.shell.jsonl';
const CODE_FILE = 'code-digest';
/** These files run operations, so Deck sends commands in each of them. */
const SENDERS = Object.values(FAMILIES).flatMap(({ files }) => files);

/** @type {(log: string) => string} Returns the file for the commands of the batch that has this log. */
export const recordingOf = (log) => log.replace(/\.log$/, SUFFIX);

/** @type {(folder: string) => string[]} */
const recordingsIn = (folder) => readdirSync(folder).filter((name) => name.endsWith(SUFFIX));

/**
 * Returns the commands that are recorded in a check's folder.
 * @param {string} folder
 * @returns {{ script: string, origin: string }[]}
 */
export function readRecordings(folder) {
  return recordingsIn(folder).flatMap((name) =>
    readFileSync(path.join(folder, name), 'utf8')
      .split('\n')
      .flatMap((line) => {
        try {
          const { script, sender, test = 'a test' } = JSON.parse(line);
          return { script, origin: `${sender}, in ${test} (${name})` };
        } catch {
          // A process that is killed may leave half a line.
          return [];
        }
      }),
  );
}

/**
 * Marks a check's folder with the code that it tests. A resumed check leaves out the tests that have passed on this
 * code, so it takes over their recordings.
 * @param {string} folder
 * @param {{ code?: string, resume?: boolean }} check
 */
export function startRecording(folder, { code = '', resume }) {
  const reports = path.dirname(folder);
  for (const earlier of resume ? readdirSync(reports) : []) {
    const mark = path.join(reports, earlier, CODE_FILE);
    if (!existsSync(mark) || readFileSync(mark, 'utf8') !== code) continue;
    // A name with `+` is itself a copy, whose original is in another of these folders.
    for (const name of recordingsIn(path.dirname(mark)).filter((each) => !each.includes('+')))
      copyFileSync(path.join(reports, earlier, name), path.join(folder, `${earlier}+${name}`));
  }
  writeFileSync(path.join(folder, CODE_FILE), code);
}

/**
 * Returns a failure if a test ran an operation and its batch recorded no command, because ShellCheck would then pass
 * without having seen anything.
 * @param {Result[]} results
 * @returns {Result[]}
 */
export function missingRecordings(results) {
  const silent = results.find(
    ({ file, passed, log }) => passed > 0 && SENDERS.includes(file) && log && !existsSync(recordingOf(log)),
  );
  const reason = `No command was recorded for ${silent?.file}. See scripts/shell/recorder.cjs.`;
  return silent ? [notRun(SHELL_CHECK, 'failed', reason)] : [];
}
