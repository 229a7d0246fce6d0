import { PassThrough } from 'node:stream';
import { shell } from '@/lib/core/commands/quote';
import { type End, type PipeOptions, pipeHostToHost, WORTH_BYTES } from './host-to-host-copy';
import type { HostConnection } from './types';

interface TreeSource {
  conn: HostConnection;
  dir: string;
  /** The paths in `dir` to copy, each followed by a NUL. Without a list, everything is copied. */
  list?: string;
  /** The list is in Base64, because its names need not be UTF-8. */
  isBase64?: boolean;
  tarFlags?: string[];
}

interface TreeDestination {
  conn: HostConnection;
  dir: string;
  tarFlags?: string[];
  /** Leaves out tar's `-p`, so that the umask applies unless the SSH user is root. */
  usesUmask?: boolean;
  /** Returns the script that runs this `tar` command, for work that must precede or follow it. */
  wrap?(tar: string): string;
}

interface CopyOptions extends Omit<PipeOptions, 'onBytes'> {
  /** The total size of the files. */
  bytes?: number;
  /** Sends a large copy directly if the source can sign in to the destination. Needs `bytes`. */
  tryDirect?: boolean;
  progress?(done: number, total: number, unit: 'bytes'): void;
}

const AHEAD_BYTES = 4 * 1024 * 1024;

/** Returns the command that `copyTree` runs on the source. */
export function packCommand({ dir, list, isBase64, tarFlags = [] }: Omit<TreeSource, 'conn'>): string {
  if (list === undefined) return shell`tar ${['-C', dir, ...tarFlags]} -cf - .`;
  const tar = shell`tar ${['--null', ...tarFlags]} -T - -cf -`;
  return `${shell`cd ${dir}`} && ${isBase64 ? 'base64 -d | ' : ''}${tar}`;
}

/** Returns the command that `copyTree` runs on the destination. */
export function unpackCommand({
  dir,
  tarFlags = [],
  usesUmask,
  wrap,
}: Omit<TreeDestination, 'conn'>): string {
  const tar = shell`tar ${['-C', dir, ...tarFlags]} ${usesUmask ? '-xf' : '-xpf'} -`;
  return wrap ? wrap(tar) : tar;
}

/**
 * Copies files from a directory on one host into an existing directory on another, as the SSH users, and returns the
 * route that they took. The caller verifies the copy and removes a partial one. Throws as `exec`.
 */
export async function copyTree(
  source: TreeSource,
  destination: TreeDestination,
  { bytes = 0, tryDirect, progress, ...limits }: CopyOptions,
): Promise<'direct' | 'through-deck'> {
  const from = { conn: source.conn, command: packCommand(source), stdin: source.list };
  const to = { conn: destination.conn, command: unpackCommand(destination) };
  // The archive is larger than its files, because of tar's headers.
  const options = { ...limits, onBytes: (sent: number) => progress?.(Math.min(sent, bytes), bytes, 'bytes') };
  if (tryDirect && bytes >= WORTH_BYTES && (await pipeHostToHost(from, to, options))) return 'direct';
  await pipeThroughDeck(from, to, options);
  return 'through-deck';
}

/** If either command fails, stops the other and throws the first failure. */
async function pipeThroughDeck(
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
