import { singleton } from '@/lib/core/singleton';

/** A poll that keeps failing in the same way gets one entry for this long. */
const REPEAT_MS = 60_000;

type Write = (error: unknown, code: string) => void;

const state = () =>
  singleton('unexpected-errors', () => ({
    write: ((error, code) => console.error(code, error)) as Write,
    watcher: undefined as ((error: unknown) => void) | undefined,
    recent: new Map<string, { code: string; at: number }>(),
  }));

/** Sends the entries to Deck's log instead of the console. Browser code imports this module, so it cannot import the logger. */
export function setUnexpectedLog(write: Write): void {
  state().write = write;
}

/** Lets background jobs learn of errors that their work converts for display instead of throwing them. */
export function watchUnexpected(watcher: (error: unknown) => void): void {
  state().watcher = watcher;
}

export function noteUnexpected(error: unknown): void {
  state().watcher?.(error);
}

/** Logs an error under a new code and returns the code. A recent error with the same message and stack keeps its code and entry. */
export function logUnexpected(error: unknown, codeFor: (id: string) => string): string {
  const { recent, write } = state();
  const now = performance.now();
  for (const [key, { at }] of recent) if (now - at > REPEAT_MS) recent.delete(key);
  const key = error instanceof Error ? `${error.message}\n${error.stack}\n${error.cause}` : undefined;
  const known = key && recent.get(key);
  if (known) return known.code;
  const code = codeFor(Math.random().toString(36).slice(2, 8));
  if (key) recent.set(key, { code, at: now });
  write(error, code);
  return code;
}
