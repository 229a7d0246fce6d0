import { ControllersArgs } from '@/lib/cluster/installations/args';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { sources } from '@/lib/cluster/records/sources';
import { shell } from '@/lib/core/commands/quote';
import { loadClusterNodesConfigs, reloadClusterConfig } from '@/lib/protocols/dolphindb/cluster-config';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { Action } from '@/lib/runs/action';

const ASK_MS = 10_000;

/** Makes a single controller reload cluster.cfg. A stopped controller reads it when it starts. */
export const reloadConfig: Action<ControllersArgs> = {
  name: 'reload-config',
  impact: 'change',
  isRepeatable: true,
  args: ControllersArgs,
  describe: ({ controllers }) => ({
    commands: controllers.map(
      ({ address, port }) =>
        shell`# on ${address}:${port}: loadClusterNodesConfigs(), then reloadClusterConfig() if the server has it`,
    ),
  }),
  async apply(ctx, { clusterId, controllers }) {
    const account = await sources().consoleAccount(clusterId, controllers);
    for (const node of controllers) {
      const { alias } = node;
      try {
        const lines = await onNode(node, account, ASK_MS, async (session) => {
          const options = { timeoutMs: ASK_MS, signal: ctx.signal };
          const loaded = await loadClusterNodesConfigs(session, options);
          // A tutorial names only the first call, while DolphinDB's console makes the second.
          await reloadClusterConfig(session, options).catch((error: unknown) => {
            if (!isDdbError(error, 'DDB-UNKNOWN-FUNCTION')) throw error;
          });
          return loaded;
        });
        ctx.log({
          en: `${alias}: reloaded cluster.cfg (${lines.length} lines)`,
          zh: `${alias}：已重新读取 cluster.cfg，共 ${lines.length} 行`,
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
