import type { Text } from '@/lib/core/text';
import type { ActionContext, HostContext } from '@/lib/runs/action';
import { ownMarker } from './claim';
import { readConfigText } from './config-text';
import { inspectDirectory } from './marker';
import { CHECK_MS, longRunning, querying } from './remote';

/** Runs a short command and returns its output. Throws if it fails. */
export async function run(ctx: HostContext, command: string, label?: string) {
  return (await ctx.conn.exec(command, { timeoutMs: CHECK_MS, signal: ctx.signal, label })).stdout;
}

/** Like `run`, but times out only when it makes no progress. */
export async function runLong(ctx: HostContext, command: string, label?: string) {
  return (await ctx.conn.exec(command, longRunning(ctx, label))).stdout;
}

/** Like `runLong`, but returns the exit code instead of throwing. `seen` is the tail of stderr, or of stdout if stderr is empty. */
export async function tryLong(ctx: HostContext, command: string, label: string) {
  const options = { ...longRunning(ctx, label), check: false };
  const { exitCode, stdout, stderr } = await ctx.conn.exec(command, options);
  return { exitCode, stdout, seen: (stderr || stdout).trim().slice(-1000) };
}

/** Returns whether a read-only command exits with 0. Throws if it did not finish, which is not a "no". */
export async function succeeds(ctx: HostContext, command: string): Promise<boolean> {
  return (await ctx.conn.exec(command, { ...querying(ctx), check: false })).exitCode === 0;
}

/** Returns the text of a small file; undefined if it does not exist. */
export async function readText(ctx: HostContext, path: string) {
  return readConfigText(ctx, path);
}

type Owner = Parameters<typeof ownMarker>[3];

/** Returns Deck's marker in a directory of this cluster. Throws the errors of `ownMarker`. */
export async function ownMarkerIn(ctx: HostContext, dir: string, owner: Owner) {
  return ownMarker(ctx.conn.address, dir, await inspectDirectory(ctx, dir), owner);
}

/** The result of `check`, for the `apply` that follows it in the same step. */
const checked = new WeakMap<ActionContext, Text>();

/** Builds a step from a read-only check and logs its result. It is never skipped, and also fails a dry run. */
export const readOnlyStep = <A>(inspect: (ctx: ActionContext, args: A) => Promise<Text>) => ({
  async check(ctx: ActionContext, args: A): Promise<'needed'> {
    checked.set(ctx, await inspect(ctx, args));
    return 'needed';
  },
  async apply(ctx: ActionContext, args: A): Promise<void> {
    const found = checked.get(ctx);
    checked.delete(ctx);
    ctx.log(found ?? (await inspect(ctx, args)));
  },
});
