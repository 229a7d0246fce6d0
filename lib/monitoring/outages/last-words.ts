import { diagnoseExit, unknownErrorLines } from '@/lib/core/diagnosis/diagnose';
import { completesStart, showsStarting } from '@/lib/core/diagnosis/start-phase';
import { microsOf } from '@/lib/monitoring/logs/format';

const LAST_LINES = 12;
const SHOWN_LINES = 8;
/** The other threads of a busy node write on while one of them ends the process. */
const LAST_MICROS = 10_000_000;

/** Returns the end of a log that may say why its process exited: its last lines, or its last seconds if those are more. */
export function lastWords(log: string[]): string[] {
  const since = microsOf(log.at(-1) ?? '') - LAST_MICROS;
  const before = log.findLastIndex(
    (line) => !(microsOf(line) >= since) || completesStart(line) || showsStarting(line),
  );
  return log.slice(-Math.max(LAST_LINES, log.length - before - 1));
}

/** Returns the last lines, after the fatal one if they have pushed it out, or else after the most frequent unknown errors. */
export function shownLines(log: string[]): string[] {
  const words = lastWords(log);
  const at = (diagnoseExit(words)?.lineNumber ?? 0) - 1;
  const last = words.filter((_, each) => each === at || each >= words.length - SHOWN_LINES);
  return at < 0 ? [...unknownErrorLines(log, last.join('\n')), ...last] : last;
}
