// Repeats a step or a check after a short loss of the network.
import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { progressReporter } from '@/lib/core/async/progress';
import { BOOT_COMMAND, parseBoot } from '@/lib/core/commands/boot-time';
import { isAppError } from '@/lib/core/errors/errors';
import { isNoResponse } from '@/lib/core/errors/host-failures';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { ActionContext } from './action';
import type { RunConnections } from './connections';
import { isPausable } from './footprint';
import type { PlanStep } from './plan';
import { declaredImpact, traitsOf } from './registry';
import { stopScope } from './stop';

const RETRY_MS = 2000;
/** So many losses end a step, unless it has worked for `QUIET_MS` in between. */
const MOST_LOSSES = 3;
const QUIET_MS = 10 * 60_000;

interface Link {
  connections: RunConnections;
  /** How long the hosts may stay away. */
  reconnectMs: number;
}

export const mayRepeat = (step: PlanStep): boolean =>
  traitsOf(step).isRepeatable === true || isPausable(step) || declaredImpact(step) === 'routine';

const isLoss = (error: unknown): boolean =>
  isAppError(error) &&
  (isNoResponse(error.code) || isDdbError(error, 'DDB-UNREACHABLE', 'DDB-CLOSED', 'DDB-TIMEOUT'));

/** Returns whether a host is back, and has not rebooted: its nodes and mounts would then be in doubt. */
async function isBack(
  ctx: ActionContext,
  hostId: string,
  since: number,
  signal: AbortSignal,
): Promise<boolean> {
  while (!signal.aborted) {
    try {
      const connection = await ctx.connect(hostId);
      const options = { timeoutMs: 10_000, signal, label: 'check the host' };
      const boot = parseBoot((await connection.exec(BOOT_COMMAND, options)).stdout, Date.now());
      return boot !== undefined && boot.at < since;
    } catch (error) {
      if (!isLoss(error)) return false;
    }
    progressReporter()();
    await sleep(RETRY_MS);
  }
  return false;
}

/** Runs `work` again, from its beginning, if it failed because the run lost hosts that are back soon. */
export async function reconnecting<T>(link: Link, ctx: ActionContext, work: () => Promise<T>): Promise<T> {
  for (let losses = 1; ; losses++) {
    const began = performance.now();
    try {
      return await work();
    } catch (error) {
      if (performance.now() - began > QUIET_MS) losses = 1;
      const lost = link.connections.lost();
      const mayPass = isLoss(error) && lost.length > 0 && link.reconnectMs > 0 && losses <= MOST_LOSSES;
      if (!mayPass || ctx.signal.aborted) throw error;
      const hosts = lost.map(({ address }) => address).join(', ');
      ctx.log({
        en: `lost the connection to ${hosts}; trying to reconnect`,
        zh: `与 ${hosts} 的连接中断，正在重连`,
      });
      // A timeout signal that only `AbortSignal.any` refers to can be garbage-collected before it fires.
      const { signal, end } = stopScope(ctx.signal, link.reconnectMs);
      const waiting = { ...ctx, connect: (hostId: string) => link.connections.get(hostId, signal) };
      const back = await Promise.all(
        lost.map(({ hostId, seenAt }) => isBack(waiting, hostId, seenAt, signal)),
      ).finally(end);
      if (back.includes(false)) throw error;
      ctx.log({ en: 'reconnected; repeating the step', zh: '已重新连接，重新执行该步骤' });
    }
  }
}
