import { type AppError, isAppError } from '@/lib/core/errors/errors';
import type { ExecOptions, ExecResult, HostConnection } from '@/lib/protocols/ssh/types';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';

/** Timeout in ms for a quick check on a host. */
export const CHECK_MS = 20_000;

/** Returns the `exec` options for a quick check in a step. */
export const briefly = ({ signal }: Pick<ActionContext, 'signal'>, label?: string) => ({
  timeoutMs: CHECK_MS,
  signal,
  label,
});

/** Like `briefly`, for a command that changes nothing. See `ExecOptions.readOnly`. */
export const querying = (ctx: Pick<ActionContext, 'signal'>, label?: string): ExecOptions => ({
  ...briefly(ctx, label),
  readOnly: true,
});

/** Returns the `exec` options for work that grows with the data. Command and step time out only without progress. */
export const longRunning = ({ signal, step }: Pick<ActionContext, 'signal' | 'step'>, label?: string) => ({
  timeoutMs: step.timeoutMs,
  untilStalled: true,
  signal,
  label,
});

/** Returns whether a command failed because the credential does not let it become root. */
export const isNoRoot = (error: unknown): error is AppError =>
  isAppError(error) && ['SSH-NO-SUDO', 'SSH-SUDO-PASSWORD'].includes(error.code);

/** What a read-only check of a host needs, inside or outside a run. */
export type CheckContext = Pick<HostContext, 'conn' | 'signal'>;

const withoutRoot = new WeakSet<HostConnection>();

/** Returns a connection whose commands run as root if the credential allows it. Only for commands that read. */
export const preferringRoot = (conn: HostConnection): Pick<HostConnection, 'address' | 'exec' | 'close'> => ({
  address: conn.address,
  close: () => conn.close(),
  async exec(command, options) {
    if (!withoutRoot.has(conn)) {
      try {
        return await conn.exec(command, { ...options, root: true });
      } catch (error) {
        if (!isNoRoot(error)) throw error;
        withoutRoot.add(conn);
      }
    }
    return conn.exec(command, options);
  },
});

/**
 * Runs a read-only command, as root if the credential allows it: an ordinary user cannot see the owners of other users'
 * processes and ports. With options as its `limit`, the command has its own channel and runs only once.
 */
export async function runCheck(
  ctx: CheckContext,
  command: string,
  label: string,
  limit: number | Pick<ExecOptions, 'timeoutMs' | 'untilStalled'> = CHECK_MS,
): Promise<string> {
  const options = {
    ...briefly(ctx),
    ...(typeof limit === 'number' ? { timeoutMs: limit, readOnly: true } : limit),
    label,
  };
  return (await preferringRoot(ctx.conn).exec(command, options)).stdout;
}

/** Like `exec`, but returns the complete standard output. `exec` drops the middle of output larger than 1 MiB. */
export async function execWhole(
  conn: Pick<HostConnection, 'exec'>,
  command: string,
  options: ExecOptions,
): Promise<ExecResult> {
  const lines: string[] = [];
  const onLine: ExecOptions['onLine'] = (stream, line) => {
    if (stream === 'out') lines.push(line);
  };
  const result = await conn.exec(command, { ...options, onLine });
  return { ...result, stdout: lines.join('\n') };
}

/** Returns the step's context connected to a host, by default the step's own. Throws the SSH errors of lib/protocols/ssh. */
export async function hostOf(ctx: ActionContext, hostId = ctx.step.hostId): Promise<HostContext> {
  if (!hostId) throw new Error(`step ${ctx.step.key} names no host`);
  return { ...ctx, conn: await ctx.connect(hostId) };
}

/** Returns an action that is connected to the host of its step before it checks or applies. */
export function hostAction<A, Input = A>({
  check,
  apply,
  ...rest
}: Action<A, Input, HostContext>): Action<A, Input> {
  return {
    ...rest,
    ...(check && { check: async (ctx, args) => check(await hostOf(ctx), args) }),
    apply: async (ctx, args) => apply(await hostOf(ctx), args),
  };
}

/** Returns the non-empty lines of an output. */
export function linesOf(output: string): string[] {
  return output.split('\n').filter((line) => line !== '');
}
