import { PassThrough } from 'node:stream';
import { isAppError } from '@/lib/core/errors/errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { listen } from './reach-commands';

/** A listener that has not exited this long after the end of its input is killed. */
const EXIT_MS = 2000;

export type PortState = 'listening' | 'taken' | 'denied' | 'unknown';

export interface Listener {
  /** The state of each port: Deck's listener, another process, or untestable. */
  states: Map<number, PortState>;
  /** Stops the listener and waits until it has exited. */
  stop: () => Promise<void>;
}

/** Starts a temporary listener on a host and waits until it is ready. Skips ports in use. */
export async function startListener(
  conn: HostConnection,
  ports: number[],
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<Listener> {
  const states = new Map<number, PortState>(ports.map((port) => [port, 'unknown']));
  const end = new AbortController();
  const outer = () => end.abort();
  signal?.addEventListener('abort', outer, { once: true });
  if (signal?.aborted) outer();
  let resolve = () => {};
  const ready = new Promise<void>((done) => {
    resolve = done;
  });
  const onLine = (_stream: 'out' | 'err', line: string) => {
    const [word = '', port] = line.split(' ');
    if (word === 'ready') resolve();
    if (word === 'listening' || word === 'taken' || word === 'denied') states.set(Number(port), word);
  };
  const command = listen(ports, Math.ceil(timeoutMs / 1000));
  const stdin = new PassThrough();
  const running = conn
    .exec(command, {
      timeoutMs: timeoutMs + 5000,
      signal: end.signal,
      check: false,
      partial: true,
      stdin,
      onLine,
      label: 'temporary listener',
    })
    .catch((error: unknown) => {
      if (!isAppError(error)) throw error;
      return error;
    })
    .finally(() => {
      signal?.removeEventListener('abort', outer);
      resolve();
    });
  await ready;
  return {
    states,
    stop: async () => {
      stdin.end();
      const late = setTimeout(() => end.abort(), EXIT_MS);
      await running.finally(() => clearTimeout(late));
    },
  };
}
