import { z } from 'zod';
import { ControllersArgs } from '@/lib/cluster/installations/args';
import { readConfigText, writeConfigText } from '@/lib/cluster/installations/config-text';
import { hostOf } from '@/lib/cluster/installations/remote';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { sources } from '@/lib/cluster/records/sources';
import { shell } from '@/lib/core/commands/quote';
import { cannotTellOf, waivableChecks } from '@/lib/core/findings/cannot-tell';
import { loadClusterNodesConfigs, reloadClusterConfig } from '@/lib/protocols/dolphindb/cluster-config';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Action, ActionContext, Wait } from '@/lib/runs/action';
import { errorLine } from '@/lib/runs/log-words';
import { skippable } from '@/lib/runs/wait';
import { isRefusal, refusedConfig } from './refused-config';

const ASK_MS = 10_000;

const reloaded: Wait = {
  name: 'reload',
  spansSteps: true,
  what: { en: 'the controller to load and validate cluster.cfg', zh: '控制节点加载并校验 cluster.cfg' },
  risk: waivableChecks['config-reload'].givesUp,
  checks: ['config-reload'],
};

/** Makes a controller load and validate the saved cluster.cfg. Throws its rejection, and a "cannot tell" that nobody has waived. */
export async function reloadSaved(ctx: ActionContext, session: DdbSession): Promise<void> {
  try {
    await reloadClusterConfig(session, { timeoutMs: ASK_MS, signal: ctx.signal });
  } catch (error) {
    if (isDdbError(error, 'DDB-UNKNOWN-FUNCTION'))
      return ctx.log({
        en: 'this DolphinDB version has no reloadClusterConfig function, so the change is not validated until the nodes start',
        zh: '此版本的 DolphinDB 没有 reloadClusterConfig 函数，本次修改要到节点启动时才会校验',
      });
    if (!cannotTellOf(error)) throw error;
    await skippable(ctx, reloaded, () => Promise.reject(error));
  }
}

const ReloadArgs = ControllersArgs.extend({
  /** The file that the run has just written. It goes back to `base` if the controller does not take it. */
  saved: z.object({ path: z.string().startsWith('/'), base: z.string(), text: z.string() }).optional(),
});
export type ReloadArgs = z.infer<typeof ReloadArgs>;

/** Returns the number of lines. A reply that Deck cannot read still means that the call succeeded. */
async function load(ctx: ActionContext, session: DdbSession): Promise<number> {
  try {
    return (await loadClusterNodesConfigs(session, { timeoutMs: ASK_MS, signal: ctx.signal })).length;
  } catch (error) {
    if (!isDdbError(error) || !error.unread) throw error;
    ctx.log(errorLine(error), 'err');
    return 0;
  }
}

/** Leaves a file alone that someone else has changed. Returns whether it wrote. */
async function swap(
  ctx: ActionContext,
  node: NodeArgs,
  path: string,
  from: string,
  to: string,
): Promise<boolean> {
  const remote = await hostOf(ctx, node.hostId);
  if ((await readConfigText(remote, path)) !== from) return false;
  await writeConfigText(remote, path, to);
  return true;
}

async function reloadOn(
  ctx: ActionContext,
  session: DdbSession,
  node: NodeArgs,
  saved: ReloadArgs['saved'],
): Promise<number> {
  let lines: number | undefined;
  try {
    // A tutorial names only the first call, while DolphinDB's console makes the second.
    lines = await load(ctx, session);
    await reloadSaved(ctx, session);
    return lines;
  } catch (error) {
    if (!saved || !isRefusal(error)) throw error;
    const isRestored = await swap(ctx, node, saved.path, saved.text, saved.base);
    if (lines !== undefined) await load(ctx, session);
    // Only the validation can be waived. Without the load, nodes would start with the old settings.
    if (lines !== undefined && cannotTellOf(error)) throw error;
    throw refusedConfig({ key: 'cluster.cfg', text: saved.text, cause: error, ha: false, isRestored });
  }
}

/** Makes a single controller reload cluster.cfg. A stopped controller reads it when it starts. */
export const reloadConfig: Action<ReloadArgs> = {
  name: 'reload-config',
  impact: 'change',
  isRepeatable: true,
  args: ReloadArgs,
  describe: ({ controllers }) => ({
    commands: controllers.map(
      ({ address, port }) =>
        shell`# on ${address}:${port}: loadClusterNodesConfigs(), then reloadClusterConfig() if the server has it`,
    ),
  }),
  async apply(ctx, { clusterId, controllers, saved }) {
    const account = await sources().consoleAccount(clusterId, controllers);
    for (const node of controllers) {
      const { alias } = node;
      // An earlier attempt may have put the old content back.
      if (saved) await swap(ctx, node, saved.path, saved.base, saved.text);
      try {
        const lines = await onNode(node, account, ASK_MS, (session) => reloadOn(ctx, session, node, saved));
        const count = lines > 0 ? { en: ` (${lines} lines)`, zh: `，共 ${lines} 行` } : { en: '', zh: '' };
        ctx.log({
          en: `${alias}: reloaded cluster.cfg${count.en}`,
          zh: `${alias}：已重新读取 cluster.cfg${count.zh}`,
        });
      } catch (error) {
        if (!isDdbError(error, 'DDB-UNREACHABLE')) throw error;
        ctx.log(
          {
            en: `${alias} is not running. It will read the file when it starts`,
            zh: `${alias} 未在运行，启动时读取该文件`,
          },
          'err',
        );
      }
    }
  },
};
