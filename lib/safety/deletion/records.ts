// Read-only scripts whose failures cannot pass for an empty result.

import { type CheckContext, execWhole, isNoRoot } from '@/lib/cluster/installations/remote';
import { endsWithError } from '@/lib/core/errors/system-errors';
import type { ExecOptions } from '@/lib/protocols/ssh/types';
import type { ActionContext } from '@/lib/runs/action';

export type Limit = Pick<ExecOptions, 'timeoutMs' | 'untilStalled'>;

export interface Records {
  records: string[];
  /** What the `checked` commands reported, except that a file does not exist. */
  errors: string[];
}

const STALLED: Limit = { timeoutMs: 120_000, untilStalled: true };

/** A review must not wait for a walk through millions of files. The run completes it. */
export const walkLimit = ({ runId }: Pick<ActionContext, 'runId'>): Limit =>
  runId ? STALLED : { timeoutMs: 10_000 };

const FAILED = '//failed ';
const END = '//end';
const CHECKED = `checked() { { said=$("$@" 2>&1 >&3); status=$?; } 3>&1
[ "$status" -le 1 ] || { [ "$status" = 2 ] && [ -n "$said" ]; } || said=
[ "$status" = 0 ] || printf '\\0${FAILED}%s\\0' "\${said:-$1: exit status $status}"; }`;

export const isDenied = (error: string): boolean => endsWithError(error, 'denied');

/** Returns what a script of any length prints, split at zero bytes. Put `checked` before each command that can fail. */
export async function readRecords(
  { conn, signal }: CheckContext,
  root: boolean,
  lines: string[],
  limit: Limit = STALLED,
): Promise<Records> {
  if (lines.length === 0) return { records: [], errors: [] };
  // The braces keep a script that arrives in part from running.
  const stdin = ['{', CHECKED, ...lines, `printf '\\0${END}'`, '} </dev/null | base64', ''].join('\n');
  const { stdout, stderr } = await execWhole(conn, 'sh', {
    ...limit,
    signal,
    root,
    stdin,
    label: 'list files',
  });
  const all = Buffer.from(stdout, 'base64').toString('utf8').split('\0').filter(Boolean);
  if (all.pop() !== END) return { records: [], errors: [stderr.trim() || 'sh: incomplete output'] };
  return {
    records: all.filter((each) => !each.startsWith(FAILED)),
    errors: all
      .flatMap((each) => (each.startsWith(FAILED) ? each.slice(FAILED.length).split('\n') : []))
      .filter((error) => !endsWithError(error, 'missing', 'not-directory', 'link-loop', 'long-name')),
  };
}

export type Reader = (lines: string[], limit?: Limit) => Promise<Records>;

/** Reads as root if it may. An NFS server may deny root what the files' owner can read, so that user tries too. */
export function readerOn(ctx: CheckContext): Reader {
  let hasRoot = true;
  const withoutRoot = (error: unknown): undefined => {
    if (!isNoRoot(error)) throw error;
    hasRoot = false;
  };
  return async (lines, limit) => {
    const first = hasRoot ? await readRecords(ctx, true, lines, limit).catch(withoutRoot) : undefined;
    if (first && !first.errors.some(isDenied)) return first;
    const second = await readRecords(ctx, false, lines, limit);
    return { ...second, records: [...new Set([...(first?.records ?? []), ...second.records])] };
  };
}

/** Splits the arguments of a command, so that each part fits a command line. */
export const batches = (all: string[]): string[][] =>
  Array.from({ length: Math.ceil(all.length / 400) }, (_, at) => all.slice(at * 400, (at + 1) * 400));
