import { isScriptError, refIdsIn } from './error-codes';
import { explainEntry, levelOf, ownMessage } from './explain';
import { asWritten } from './pasted';
import type { Explanation } from './signature';
import { completesStart, showsStarting } from './start-phase';
import { UnknownErrors } from './unknown-errors';

/** A known problem at a position in a log. */
export interface LogFinding extends Explanation {
  /** The first line of the entry, counted from 1. */
  lineNumber: number;
  /** The entry's text. */
  line: string;
}

/** Wrapped lines are joined to their entry up to this length. */
const ENTRY_CHARS = 8000;
const SHORTEST_MESSAGE = 8;
const SHOWN_CHARS = 2000;

/** Normal until the node has started. */
const UNTIL_STARTED = ['LOG-ELECTION', 'LOG-NO-CONTROLLER', 'LOG-NODE-NOT-READY', 'LOG-S01005', 'LOG-S03020'];
/** Normal while a cluster shuts down, because its nodes stop one after another. */
const UNTIL_STOPPED = ['LOG-NODE-OFFLINE', 'LOG-REPLICAS-MISSING', 'LOG-HEARTBEAT', 'LOG-S00005'];
/** The server follows these causes with more general messages, whose advice would be wrong. */
const FOLLOW_UPS: Record<string, string[]> = {
  'START-SHARED-TABLE': ['START-JOBS-DAMAGED'],
  'START-REDO-DAMAGED': ['START-DATA-NODE-FAILED'],
  'START-RAFT-DAMAGED': ['START-CONTROLLER-FAILED'],
};
const FOLLOW_UP_LINES = 20;
/** A user's typo, and the two errors of every shutdown. */
const HARMLESS = /^(?:$|Syntax Error|The socket server ended|AsynchronousSubscriberImp::run Shut down)/;

/** Reads one log line by line in constant memory, and keeps the last occurrence of each known problem. */
export class LogScanner {
  /** Complete after `finish`. */
  readonly unknown = new UnknownErrors();
  private readonly found = new Map<string, LogFinding>();
  private pending: { text: string; lineNumber: number; hasLevel: boolean } | undefined;
  private lineNumber = 0;

  /** @param running whether the node is known to be running where the log begins */
  constructor(private running = false) {}

  add(given: string): void {
    this.lineNumber++;
    const line = asWritten(given);
    if (line.length < SHORTEST_MESSAGE && line !== 'Killed' && line !== '已杀死') return;
    const hasLevel = levelOf(line) !== '';
    const { pending } = this;
    if (pending?.hasLevel && !hasLevel && /^\s/.test(line)) {
      if (pending.text.length < ENTRY_CHARS) pending.text += ` ${line.trim()}`;
      return;
    }
    this.flush();
    this.pending = { text: line, lineNumber: this.lineNumber, hasLevel };
  }

  /** Returns the findings, in the order in which they first appeared. */
  finish(): LogFinding[] {
    this.flush();
    return [...this.found.values()];
  }

  private flush(): void {
    if (!this.pending) return;
    const { text, lineNumber } = this.pending;
    this.pending = undefined;
    if (completesStart(text)) {
      this.running = true;
      for (const code of UNTIL_STARTED) this.found.delete(code);
    } else if (showsStarting(text)) {
      this.running = false;
      // The previous process may have been killed with the rest of its cluster, without a shutdown line.
      for (const code of UNTIL_STOPPED) this.found.delete(code);
    }
    const known = explainEntry(text, this.running);
    if (!known && levelOf(text) === 'ERROR') this.countUnknown(text, lineNumber);
    if (!known) return;
    if (known.impact === 'stop' || known.impact === 'fatal') this.running = false;
    if (known.impact === 'stop') for (const code of UNTIL_STOPPED) this.found.delete(code);
    if (!this.followsCause(known.code, lineNumber))
      this.found.set(known.code, { ...known, lineNumber, line: text.trim().slice(0, SHOWN_CHARS) });
  }

  private countUnknown(text: string, lineNumber: number): void {
    const message = ownMessage(text);
    if (HARMLESS.test(message) || refIdsIn(message).some(isScriptError)) return;
    // Known, but a problem only during a start.
    if (this.running && explainEntry(text)) return;
    this.unknown.add(message, text.trim().slice(0, SHOWN_CHARS), lineNumber);
  }

  private followsCause(code: string, lineNumber: number): boolean {
    return Object.entries(FOLLOW_UPS).some(([cause, followUps]) => {
      const at = followUps.includes(code) ? this.found.get(cause)?.lineNumber : undefined;
      return at !== undefined && lineNumber - at <= FOLLOW_UP_LINES;
    });
  }
}
