// Gives the checks of one review the same answer to the same read (docs/adr/073-host-queries.md).

import { currentAnswers } from '@/lib/core/async/answers';
import { progressReporter, watchProgress } from '@/lib/core/async/progress';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { isAppError } from '@/lib/core/errors/errors';
import { cancelled, timedOut } from './errors';
import { hostScope } from './logins';
import { Stop } from './stop';
import type { ExecOptions, HostConnection, SshTarget } from './types';

type Reads = Pick<HostConnection, 'address' | 'asker' | 'exec' | 'readFile'>;
type Limits = Pick<ExecOptions, 'timeoutMs' | 'signal' | 'untilStalled' | 'root'> & { label: string };
type Line = Parameters<NonNullable<ExecOptions['onLine']>>;

interface Answer<T> {
  result: Promise<T>;
  /** The time limit of the caller that asked. */
  timeoutMs: number;
  /** Called when the command makes progress. */
  waiting: Set<() => void>;
}

const routeOf = (target: SshTarget): string =>
  `${hostScope(target)}${target.via ? ` ${routeOf(target.via)}` : ''}`;

/** Returns whether a failure was that of the caller who asked, and says nothing about the host to one with this limit. */
const wasPersonal = (error: unknown, { timeoutMs }: Answer<unknown>, ownMs: number): boolean =>
  isAppError(error) &&
  (['SSH-CANCELLED', 'SSH-LOST'].includes(error.code) || (error.code === 'SSH-TIMEOUT' && timeoutMs < ownMs));

/** Returns the reads of a connection. Inside `askingOnce`, they share their answers with all connections to that host. */
export function sharingAnswers(conn: Reads, target: SshTarget): Reads {
  const { address } = conn;
  const { username, workAs = username, sudo } = target;

  async function once<T>(question: unknown[], how: Limits, ask: (ms: number) => Promise<T>): Promise<T> {
    const answers = currentAnswers() as Map<string, Answer<T>> | undefined;
    if (!answers) return ask(how.timeoutMs);
    const key = JSON.stringify([routeOf(target), username, sudo, how.root ? 'root' : workAs, question]);
    const stop = new Stop(how.timeoutMs, how.signal);
    const stopped = () =>
      stop.reason === 'cancelled'
        ? cancelled(address, how.label)
        : timedOut(address, how.label, how.timeoutMs);
    const report = progressReporter();
    let since = performance.now();
    const renew = (): void => {
      if (!how.untilStalled) return;
      since = performance.now();
      stop.renew();
      report();
    };
    try {
      for (let known = answers.get(key); known; known = answers.get(key)) {
        known.waiting.add(renew);
        try {
          return await untilAborted(known.result, stop.signal, stopped);
        } catch (error) {
          if (stop.reason || !wasPersonal(error, known, how.timeoutMs)) throw error;
          if (answers.get(key) === known) answers.delete(key);
        } finally {
          known.waiting.delete(renew);
        }
      }
    } finally {
      stop.clear();
    }
    const waiting = new Set<() => void>();
    const leftMs = Math.max(1, how.timeoutMs - 1000 * Math.floor((performance.now() - since) / 1000));
    const tell = (): void => {
      for (const each of waiting) each();
    };
    const result = watchProgress(tell, () => ask(leftMs));
    answers.set(key, { result, timeoutMs: how.timeoutMs, waiting });
    return result;
  }

  return {
    address,
    asker: JSON.stringify([routeOf(target), username, workAs]),
    async exec(command, options) {
      const { readOnly, stdin, into, terminal, partial, onLine, check = true, keepEnvironment } = options;
      if (!currentAnswers() || !readOnly || stdin || into || terminal || partial)
        return conn.exec(command, options);
      const question = [command, check, Boolean(keepEnvironment), Boolean(onLine)];
      const { result, lines, at } = await once(
        question,
        { ...options, label: options.label ?? 'check' },
        async (timeoutMs) => {
          const lines: Line[] = [];
          const keep = onLine && ((...line: Line) => void lines.push(line));
          const result = await conn.exec(command, { ...options, timeoutMs, onLine: keep });
          return { result, lines, at: performance.now() };
        },
      );
      for (const line of lines) onLine?.(...line);
      return { ...result, ageMs: performance.now() - at };
    },
    readFile: (path, how) =>
      once([{ path }, how.maxBytes], { ...how, label: `read ${path}` }, (timeoutMs) =>
        conn.readFile(path, { ...how, timeoutMs }),
      ),
  };
}
