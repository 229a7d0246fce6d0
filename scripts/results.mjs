// What the parts of a check report, and what follows from it.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

const NOTHING = { passed: 0, failed: 0, skipped: 0 };

/** Adds up `passed`, `failed` and `skipped`. */
export function sum(all) {
  const total = { ...NOTHING };
  for (const counts of all) for (const key of Object.keys(total)) total[key] += counts[key] ?? 0;
  return total;
}

/** Reports the checks of one script, each with what is wrong as `error`, when `npm test` has started it. */
export function reportChecks(file, checks) {
  if (!process.env.DECK_REPORT) return;
  const failures = checks.flatMap(({ name, error }) => (error ? [`${name}\n${error}`] : []));
  const line = {
    file,
    seconds: process.uptime(),
    passed: checks.length - failures.length,
    failed: failures.length,
    failures,
  };
  appendFileSync(process.env.DECK_REPORT, `${JSON.stringify(line)}\n`);
}

/** Returns what a report says of each file. The last line may be half written, and a file may have several. */
export function readReport(path) {
  const files = new Map();
  for (const text of existsSync(path) ? readFileSync(path, 'utf8').split('\n') : []) {
    let line;
    try {
      line = JSON.parse(text);
    } catch {
      continue;
    }
    const before = files.get(line.file) ?? { seconds: 0, failures: [] };
    files.set(line.file, {
      file: line.file,
      seconds: before.seconds + line.seconds,
      ...sum([before, line]),
      failures: [...before.failures, ...line.failures],
    });
  }
  return [...files.values()];
}

/** Evaluates a phase's report. Returns the settled counts, and as `doubtful` each file that failed or did not finish. */
export function judge(files, report, problem) {
  const doubtful = files.flatMap((file) => {
    const seen = report.find((each) => each.file === file);
    if (!seen)
      return { file, failure: `not run to its end: ${problem ?? 'the part left it out'}`, failed: 1 };
    return seen.failed > 0 ? { ...seen, failure: seen.failures[0] } : [];
  });
  const counts = sum(report.filter(({ file }) => !doubtful.some((each) => each.file === file)));
  // a program that fails without a failing test is a failure all the same
  if (problem && counts.failed + doubtful.length === 0) counts.failed++;
  return { counts, doubtful };
}

/** `N passed, N failed`, and what was skipped when anything was. */
export function summary({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}
