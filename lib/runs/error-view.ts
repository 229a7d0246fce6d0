import { adviceFor } from '@/lib/core/diagnosis/diagnose';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import 'server-only';
import { databaseFaultOf, isAppError } from '@/lib/core/errors/errors';
import { publicError } from '@/lib/core/http/http';
import type { RunError } from './view';

export type Redact = (text: string) => string;

const SEEN_CHARS = 2000;

/**
 * Returns the error of a run that Deck itself has stopped. It is in the past tense, because the cause may be gone
 * when it is read.
 */
export const deckFault = (seen: string): RunError => ({
  code: 'RUN-DECK-FAULT',
  text: {
    en: 'Deck could not use its own database or disk. The cluster was not the cause.',
    zh: 'Deck 当时无法使用自身的数据库或磁盘，与集群无关。',
  },
  seen,
  remedy: {
    en: 'Resume the run. If it stops again, see Deck’s log for the cause.',
    zh: '请继续该任务。若再次停止，请在 Deck 的日志中查看原因。',
  },
});

/** Returns an error as stored with runs: secrets masked, `seen` cut to its last 2,000 characters. */
export function runError(error: unknown, redact: Redact): RunError {
  const fault = databaseFaultOf(error);
  if (fault) return deckFault(fault.code);
  const shown = publicError(isAppError(error) ? error : masked(error, redact));
  const { code, text, seen } = shown;
  const remedy = shown.remedy ?? (seen && isDdbError({ code }) ? adviceFor(seen) : undefined);
  const startCause = isAppError(error) ? error.detail.startCause : undefined;
  return {
    code,
    text: { en: redact(text.en), zh: redact(text.zh) },
    ...(seen ? { seen: redact(seen).slice(-SEEN_CHARS) } : {}),
    ...(remedy ? { remedy: { ...remedy, en: redact(remedy.en), zh: redact(remedy.zh) } } : {}),
    ...(startCause === undefined ? {} : { startCause: redact(startCause) }),
  };
}

/** What goes to the server log must not hold secrets either. */
function masked(error: unknown, redact: Redact): Error {
  const copy = new Error(redact(error instanceof Error ? error.message : String(error)));
  if (error instanceof Error && error.stack) copy.stack = redact(error.stack);
  return copy;
}
