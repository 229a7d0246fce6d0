import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { asGuest } from '@/lib/cluster/installations/sessions/with-session';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ChangingArgs } from '@/lib/cluster/rollout/node-change-args';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { isInContact } from '@/lib/protocols/dolphindb/leader';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import type { ActionContext } from '@/lib/runs/action';

const ASK_MS = 5000;
/** Longer than a change takes to reach a follower. */
const KNOWN_MS = 15_000;

const names = (nodes: NodeArgs[]) => nodes.map(({ alias, address }) => `${alias} (${address})`).join(', ');

const taking = ({ controllers, absent = [] }: ChangingArgs) =>
  controllers.filter(({ alias }) => !absent.includes(alias));

/**
 * Waits until every controller that must receive the change responds. One that is down keeps the old list,
 * and the new nodes would be lost if it became the leader. Throws SETUP-CONTROLLER-DOWN.
 */
export async function awaitEveryController(ctx: ActionContext, args: ChangingArgs): Promise<void> {
  let down: NodeArgs[] = [];
  let told = '';
  const complete = await poll(ctx, deadlineOf(ctx), async () => {
    const { controllers } = await askControllers(taking(args));
    down = taking(args).filter((_, at) => !isInContact(controllers[at]));
    if (down.length === 0) return true;
    if (names(down) !== told)
      ctx.log({ en: `waiting for ${names(down)}`, zh: `正在等待 ${names(down)}` }, 'err');
    told = names(down);
    return undefined;
  });
  if (complete) return;
  throw new AppError('SETUP-CONTROLLER-DOWN', {
    en: `No response from ${names(down)}. A controller that is down does not receive the updated node list. If that controller later became the Raft leader, the new nodes would drop out of the cluster.`,
    zh: `${names(down)} 无响应。离线的控制节点收不到新的节点列表，若它之后成为 leader，新节点将从集群中消失。`,
    remedy: {
      en: 'Start the cluster to bring up the stopped controllers, then resume this run. Starting the cluster does not affect nodes that are already running.',
      zh: '请启动集群（已在运行的节点不受影响），然后继续执行此任务。',
    },
  });
}

async function unknownTo(node: NodeArgs, aliases: readonly string[]): Promise<string[]> {
  const rows = await asGuest(node, ASK_MS, (session) => clusterPerf(session, { timeoutMs: ASK_MS }));
  const known = new Set(rows.map(({ alias }) => alias));
  return aliases.filter((alias) => !known.has(alias));
}

/**
 * Waits briefly for each controller to list these nodes, then logs and returns the aliases of those that do
 * not. This is not an error: that followers list new nodes without a restart is only an assumption.
 */
export async function behindWith(
  ctx: ActionContext,
  args: ChangingArgs,
  aliases: readonly string[],
): Promise<string[]> {
  let behind: { alias: string; missing: readonly string[]; failure?: string }[] = [];
  await poll(ctx, Math.min(deadlineOf(ctx), performance.now() + KNOWN_MS), async () => {
    const answers = await Promise.all(
      taking(args).map((node) =>
        unknownTo(node, aliases).then(
          (missing) => ({ alias: node.alias, missing }),
          (error: unknown) => ({ alias: node.alias, missing: aliases, failure: toAppError(error).code }),
        ),
      ),
    );
    behind = answers.filter((answer) => answer.missing.length > 0 || 'failure' in answer);
    return behind.length === 0 ? true : undefined;
  });
  for (const { alias, missing, failure } of behind)
    ctx.log(
      failure
        ? {
            en: `Deck could not read the node list of controller ${alias} (${failure}). The list may be out of date, so Deck will mark this controller as needing a restart`,
            zh: `Deck 无法读取控制节点 ${alias} 的节点列表（${failure}）。该列表可能已过时，因此已将该控制节点标记为需要重启`,
          }
        : {
            en: `controller ${alias} has not added ${missing.join(', ')} to its node list yet, so Deck will mark this controller as needing a restart`,
            zh: `控制节点 ${alias} 的节点列表中还没有 ${missing.join('、')}，已将该控制节点标记为需要重启`,
          },
      'err',
    );
  return behind.map(({ alias }) => alias);
}
