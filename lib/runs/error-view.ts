import { adviceFor } from '@/lib/core/diagnosis/diagnose';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import 'server-only';
import { isAppError } from '@/lib/core/errors';
import { publicError } from '@/lib/core/http/http';
import type { RunError } from './view';

export type Redact = (text: string) => string;

const SEEN_CHARS = 2000;

/** Returns an error as stored with runs: secrets masked, `seen` cut to its last 2,000 characters. */
export function runError(error: unknown, redact: Redact): RunError {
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
