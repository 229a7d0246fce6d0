// Sends read-only commands that follow each other through one SSH command (docs/adr/073-host-queries.md).

import { progressReporter } from '@/lib/core/async/progress';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { traceShell } from '@/lib/core/commands/trace';
import { lost } from './errors';
import { checkedResult, runRemote } from './exec';
import type { Link } from './link';
import { LineSplitter } from './output';
import { IDLE_MS, LONGEST_QUERY_MS, QueryShell, type Reply } from './query-shell';
import { Slots } from './slots';
import { Stop } from './stop';
import type { ExecOptions, ExecResult } from './types';

/** A query waits for its turn this long, or for a tenth of its time limit. Then it gets its own channel. */
const PATIENCE_MS = 1000;
/** Work that grows with the data gets this long in the shell, which cannot see progress. Then it starts again alone. */
const TRIAL_MS = 2000;
/** A process that outlives its command would print into the next answer. */
const LEAVES_PROCESS = /(?<!&)&(\s|\)|$)|\btimeout /;

const canShare = (command: string, how: ExecOptions): boolean =>
  how.readOnly === true &&
  !(how.stdin || how.into || how.terminal || how.keepEnvironment || how.newSession) &&
  !LEAVES_PROCESS.test(command);

/** Only a channel of its own tells a signal, or sudo's NOEXEC, from an exit code. */
const isAnswer = ({ exitCode, isWhole }: Reply, { onLine }: ExecOptions): boolean =>
  exitCode !== null && exitCode < 126 && (isWhole || !onLine);

function passLines({ stdout, stderr }: Reply, onLine: NonNullable<ExecOptions['onLine']>): void {
  for (const stream of ['out', 'err'] as const) {
    const lines = new LineSplitter((line) => onLine(stream, line));
    lines.push(Buffer.from(stream === 'out' ? stdout : stderr));
    lines.end();
  }
}

interface Query {
  command: string;
  reply?: Reply;
}

/** The queries of one user on one connection. */
class QueryQueue {
  private readonly turn = new Slots(1);
  private readonly waiting = new Set<Query>();
  private shell?: QueryShell;
  private answeredAt = Number.NEGATIVE_INFINITY;
  canUseShell = true;

  constructor(
    private readonly link: Link,
    private readonly root: boolean,
  ) {
    link.fewSessions.signal.addEventListener('abort', () => this.shell?.close());
  }

  async run(command: string, options: ExecOptions): Promise<ExecResult> {
    const { link } = this;
    const stop = new Stop(options.timeoutMs, options.signal);
    const patience = new Stop(Math.min(PATIENCE_MS, options.timeoutMs / 10), stop.signal);
    const query: Query = { command };
    this.waiting.add(query);
    const release = await this.turn.acquire(patience.signal).catch(() => undefined);
    try {
      const shell = release && !query.reply ? await this.readyShell(patience.signal) : undefined;
      const reply =
        shell?.isOpen && !stop.reason ? await this.ask(shell, command, options, stop) : query.reply;
      // The shell is free again, even if this query has to run once more.
      if (reply) release?.();
      const isFinal = reply && (stop.reason || isAnswer(reply, options));
      if (reply && !isFinal && link.isClosing) throw lost(link.address, 'closed by Deck');
      if (isFinal && options.onLine) passLines(reply, options.onLine);
      const result = isFinal
        ? checkedResult(link, command, options, stop, reply)
        : await runRemote(link, command, options, stop);
      if (result.exitCode !== null) this.answeredAt = performance.now();
      return result;
    } finally {
      this.waiting.delete(query);
      patience.clear();
      stop.clear();
      release?.();
    }
  }

  /** Equal queries share an answer only if they were asked before it was read, so none gets an old one. */
  private async ask(shell: QueryShell, command: string, how: ExecOptions, stop: Stop): Promise<Reply> {
    const equal = [...this.waiting].filter((each) => each.command === command);
    const limitMs = how.untilStalled ? Math.min(TRIAL_MS, how.timeoutMs / 10) : LONGEST_QUERY_MS;
    const limit = new Stop(limitMs, stop.signal);
    const reply = await shell.ask(command, limit.signal).finally(() => limit.clear());
    if (!limit.reason) for (const each of equal) each.reply = reply;
    if (how.untilStalled) {
      stop.renew();
      progressReporter()();
    }
    return reply;
  }

  /** A shell starts only after another query has worked, so an ordinary command reports why the host refuses. */
  private async readyShell(signal: AbortSignal): Promise<QueryShell | undefined> {
    if (!this.canUseShell || this.link.fewSessions.signal.aborted) return undefined;
    if (!this.shell?.isOpen) {
      if (performance.now() - this.answeredAt >= IDLE_MS) return undefined;
      this.shell = new QueryShell(this.link, this.root);
      void this.shell.ready.then((isReady) => {
        this.canUseShell &&= isReady;
      });
    }
    return (await untilAborted(this.shell.ready, signal).catch(() => false)) ? this.shell : undefined;
  }
}

const queues = new WeakMap<Link, Map<string, QueryQueue>>();

/** Implements `HostConnection.exec`. */
export async function runCommand(link: Link, command: string, options: ExecOptions): Promise<ExecResult> {
  traceShell({ command, stdin: options.stdin });
  if (!canShare(command, options) || link.fewSessions.signal.aborted)
    return runRemote(link, command, options);
  const user = JSON.stringify(link.becoming(options.root));
  const byUser = queues.get(link) ?? new Map<string, QueryQueue>();
  const queue = byUser.get(user) ?? new QueryQueue(link, options.root === true);
  queues.set(link, byUser.set(user, queue));
  return queue.canUseShell ? queue.run(command, options) : runRemote(link, command, options);
}
