import { createContext, Script } from 'node:vm';

/** The text or regular expression to search lines for. */
export interface Wanted {
  text: string;
  isRegex: boolean;
}

/** Time limit for all of a node's new lines. Matching blocks the event loop. */
const MATCH_MS = 100;
/** The first limit can pass while a busy machine gives Deck no CPU time. */
const SECOND_TRY_MS = 1000;

/** A separate context, because its regular expressions can be interrupted, unlike those of the main one. */
const apart = createContext({ lines: [] as string[], text: '' });
const inspect = new Script(
  '(() => { const found = new RegExp(text, "i"); return lines.filter((line) => found.test(line)); })()',
);

/** Returns the matching lines, ignoring case. Throws SyntaxError and ERR_SCRIPT_EXECUTION_TIMEOUT. */
export function matchingLines({ text, isRegex }: Wanted, lines: string[]): string[] {
  if (!isRegex) {
    const small = text.toLowerCase();
    return lines.filter((line) => line.toLowerCase().includes(small));
  }
  Object.assign(apart, { lines, text });
  try {
    return inspect.runInContext(apart, { timeout: MATCH_MS }) as string[];
  } catch {
    return inspect.runInContext(apart, { timeout: SECOND_TRY_MS }) as string[];
  }
}
