// What a check prints at its end.
import { tailOf } from './child.mjs';

/** @import { Result } from './results.mjs' */

const SLOWEST_SHOWN = 5;
const FAILURES_SHOWN = 3;
const FILES_SHOWN = 10;
const LOG_LINES = 40;

/** @type {(title: string, lines: string[]) => string} */
const section = (title, lines) => [title, ...lines].join('\n').replaceAll('\n', '\n    ');
/** @type {(result: Result) => string} */
const nameOf = ({ file, test: { setup } }) => (setup.variant ? `${file} (${setup.variant})` : file);
/** @type {(result: Result) => string[]} */
const failuresOf = ({ failures, notRun }) => (notRun ? [notRun] : failures.slice(0, FAILURES_SHOWN));

/**
 * Lists the files that did not run, by reason. A long list of failed files is cut, to keep its reason in view.
 * @param {Result[]} results
 * @param {'skipped' | 'failed'} outcome
 */
function notRunSections(results, outcome) {
  const left = results.filter((result) => result.notRun && result[outcome] > 0);
  return [...new Set(left.map(({ notRun }) => notRun))].map((reason) => {
    const names = left
      .filter(({ notRun }) => notRun === reason)
      .map(nameOf)
      .sort();
    const more = outcome === 'failed' ? names.splice(FILES_SHOWN).length : 0;
    return section(`${outcome}: ${reason}`, more > 0 ? [...names, `and ${more} more`] : names);
  });
}

/**
 * Returns the sections of the report. Only failures come with logs.
 * @param {Result[]} results
 * @returns {string[]}
 */
export function closingReport(results) {
  const ran = results.filter(({ notRun }) => !notRun);
  const slowest = ran.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_SHOWN);
  const partial = ran.filter(({ skipped }) => skipped > 0).map((each) => `${nameOf(each)}: ${each.skipped}`);
  const logs = new Set(results.flatMap(({ failed, log }) => (failed > 0 && log ? log : [])));
  return [
    ...(ran.length > SLOWEST_SHOWN
      ? [
          section(
            'slowest files',
            slowest.map((each) => `${each.seconds.toFixed(0).padStart(4)} s  ${nameOf(each)}`),
          ),
        ]
      : []),
    ...(partial.length > 0 ? [section('skipped: Cases for another set-up or a full suite.', partial)] : []),
    ...notRunSections(results, 'skipped'),
    ...ran.flatMap(({ failed, firstTry }) =>
      firstTry && failed === 0
        ? section(`flaky, passed when run alone: ${nameOf(firstTry)}`, failuresOf(firstTry))
        : [],
    ),
    ...[...logs].map((log) => section(`end of ${log}`, [tailOf(log, LOG_LINES)])),
    ...notRunSections(results, 'failed'),
    ...ran
      .filter(({ failed }) => failed > 0)
      .map((each) => section(`failed: ${nameOf(each)}`, failuresOf(each))),
  ];
}
