import { askLeader } from '@/lib/cluster/installations/sessions/leader';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { controllersOf } from '@/lib/cluster/records/layout';
import { sources } from '@/lib/cluster/records/sources';
import { shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { onlineSetting } from '@/lib/protocols/dolphindb/online-settings';
import type { NodeMetric } from '@/lib/protocols/dolphindb/perf';
import type { Action } from '@/lib/runs/action';
import { SetOnlineArgs } from './args';
import { changeValue, type OnlineNode, prepareChange, type Setting } from './online-value';

const CALL_MS = 10_000;
const LEADER_MS = 3000;

async function listedValue(
  clusterId: string,
  alias: string,
  column: NodeMetric,
): Promise<string | undefined> {
  // Imported here, because actions do not open the database themselves.
  const cluster = await (await import('@/lib/cluster/records/resolve-cluster')).resolveCluster(clusterId);
  const { leader, nodes } = await askLeader(controllersOf(cluster), LEADER_MS);
  const figure = nodes.find((row) => row.alias === alias && row.online)?.[column];
  return leader && figure ? String(figure) : undefined;
}

export async function onOnlineNode<T>(
  { clusterId, node, signal }: Pick<SetOnlineArgs, 'clusterId' | 'node'> & { signal?: AbortSignal },
  work: (node: OnlineNode) => Promise<T>,
): Promise<T> {
  const { alias, role } = node;
  const account = await sources().consoleAccount(clusterId, [node]);
  signal?.throwIfAborted();
  const options = { timeoutMs: CALL_MS, signal };
  return onNode(node, account, CALL_MS, (session) =>
    work({ alias, role, session, options, listed: (column) => listedValue(clusterId, alias, column) }),
  );
}

function callText({ name, value }: Setting): string {
  const own = onlineSetting(name);
  return own
    ? `${own.setter}(${[...(own.leading ?? []), value].join(', ')})`
    : `setDynamicConfig("${name}", ${value})`;
}

/** Sets values in one running node and reads them back. They are lost when it restarts. */
export const setOnlineAction: Action<SetOnlineArgs> = {
  name: 'set-online',
  impact: 'disruptive',
  args: SetOnlineArgs,
  describe: ({ node, settings }) => ({
    commands: settings.map((setting) => shell`# on ${node.address}:${node.port}: ${callText(setting)}`),
  }),
  async preflight(ctx, args): Promise<Finding[]> {
    try {
      await onOnlineNode({ ...args, signal: ctx.signal }, async (node) => {
        for (const setting of args.settings) await prepareChange(node, setting);
      });
      return [];
    } catch (error) {
      // The step itself reports a node that is down or not signed in.
      if (isDdbError(error)) return [];
      if (!isAppError(error) || error.code !== 'CONFIG-NOT-ONLINE') throw error;
      return [
        finding.error(error.code, { ...error.text, alias: args.node.alias, remedy: error.detail.remedy }),
      ];
    }
  },
  async apply(ctx, args) {
    const { settings, stored } = args;
    const { alias } = args.node;
    try {
      await onOnlineNode({ ...args, signal: ctx.signal }, async (node) => {
        for (const setting of settings) {
          const set = `${setting.name}=${await changeValue(node, setting)}`;
          ctx.log(
            stored
              ? { en: `${alias}: ${set}, in effect`, zh: `${alias}：${set}，已生效` }
              : {
                  en: `${alias} now uses ${set}, but only until the node restarts`,
                  zh: `${alias}：${set}，已生效，节点重启后恢复原值`,
                },
          );
        }
      });
      // Clear the restart marks now, or the run's result would ask for a restart that is not needed.
      const { clearSatisfiedMarks } = await import('@/lib/cluster/revisions/restart-marks');
      await clearSatisfiedMarks(args.clusterId, [args.node]);
    } catch (error) {
      if (!stored || !isDdbError(error, 'DDB-UNREACHABLE')) throw error;
      ctx.log(
        {
          en: `${alias} is not responding, so it will get the new settings from its config file the next time it starts`,
          zh: `${alias} 未应答，启动时将读取已保存的值`,
        },
        'err',
      );
    }
  },
};
