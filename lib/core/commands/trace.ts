// Shows the shell code that Deck renders to the check that runs ShellCheck on it (ADR 008).

type ShellTrace =
  | { command: string; stdin?: unknown }
  | { file: string; content: string | Buffer }
  /** A command that a user wrote, and that Deck is about to embed in one of its own. */
  | { userCommand: string };

/** Only `npm test` installs a listener. It is a global because Next loads each module several times. */
const scope = globalThis as { deckShellListener?: (trace: ShellTrace) => void };

/** Does nothing outside `npm test`. */
export function traceShell(trace: ShellTrace): void {
  scope.deckShellListener?.(trace);
}
