// Reads and evaluates the reports from the parts of a check.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

const NOTHING = { passed: 0, failed: 0, skipped: 0 };

/** Adds up `passed`, `failed` and `skipped`. */
export function sum(all) {
  const total = { ...NOTHING };
  for (const counts of all) for (const key of Object.keys(total)) total[key] += counts[key] ?? 0;
  return total;
}

/** Reports one script's checks, if `npm test` started it. A failed check has its problem in `error`. */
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

/** Returns each file's results from a report. The last line may be incomplete, and a file may have several lines. */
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
export function evaluateRun(files, report, problem) {
  const doubtful = files.flatMap((file) => {
    const seen = report.find((each) => each.file === file);
    if (!seen)
      return { file, failure: `not run to its end: ${problem ?? 'the part left it out'}`, failed: 1 };
    return seen.failed > 0 ? { ...seen, failure: seen.failures[0] } : [];
  });
  const counts = sum(report.filter(({ file }) => !doubtful.some((each) => each.file === file)));
  // A program that fails without a failing test still counts as a failure.
  if (problem && counts.failed + doubtful.length === 0) counts.failed++;
  return { counts, doubtful };
}

/** Returns `N passed, N failed`, plus the skipped count if there is one. */
export function summary({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}
