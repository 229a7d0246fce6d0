import { PassThrough } from 'node:stream';
import type { ExecOptions, HostConnection } from './types';

/** A command and where it runs. */
export interface End {
  conn: HostConnection;
  command: string;
  stdin?: string;
}

export type PipeOptions = Pick<ExecOptions, 'timeoutMs' | 'untilStalled' | 'signal' | 'label'> & {
  onBytes(sent: number): void;
};

const AHEAD_BYTES = 4 * 1024 * 1024;

/**
 * Pipes the output of a command on one host into a command on another, through Deck. `onBytes` receives the bytes
 * sent so far. Throws the first failure, as `exec`.
 */
export async function pipe(
  from: End,
  to: Omit<End, 'stdin'>,
  { onBytes, signal, ...options }: PipeOptions,
): Promise<void> {
  const between = new PassThrough({ highWaterMark: AHEAD_BYTES });
  let sent = 0;
  between.on('data', (chunk: Buffer) => {
    sent += chunk.length;
    onBytes(sent);
  });
  between.pause();
  const failed = new AbortController();
  const both = { ...options, signal: AbortSignal.any([failed.signal, ...(signal ? [signal] : [])]) };
  let first: unknown;
  const until = (ended: Promise<unknown>) =>
    ended.catch((error: unknown) => {
      first ??= error;
      failed.abort();
    });
  await Promise.all([
    until(from.conn.exec(from.command, { ...both, stdin: from.stdin, into: between })),
    until(to.conn.exec(to.command, { ...both, stdin: between })),
  ]);
  if (first) throw first;
}
