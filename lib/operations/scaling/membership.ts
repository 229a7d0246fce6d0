import type { ControllersArgs } from '@/lib/cluster/installations/args';
import { onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import type { SaveRowsArgs } from '@/lib/cluster/rollout/node-change-args';
import { AppError } from '@/lib/core/errors/errors';
import { getClusterNodesCfg } from '@/lib/protocols/dolphindb/cluster-config';
import { isDdbError, type Site } from '@/lib/protocols/dolphindb/errors';
import { saveNodeRows, saveSettingLines } from '@/lib/protocols/dolphindb/membership';
import { type ClusterNode, clusterPerf } from '@/lib/protocols/dolphindb/perf';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { ActionContext } from '@/lib/runs/action';

/** Runs idempotent work on the leader, and retries on the next leader if this one is lost. */
export async function onLeaderAgain<T>(
  ctx: ActionContext,
  { clusterId, controllers }: ControllersArgs,
  work: (session: DdbSession, leader: Site) => Promise<T>,
): Promise<T> {
  try {
    return await onLeaderInRun(ctx, clusterId, controllers, work);
  } catch (error) {
    ctx.signal.throwIfAborted();
    if (!isDdbError(error, 'DDB-CLOSED', 'DDB-TIMEOUT', 'DDB-UNREACHABLE')) throw error;
    const { code, text } = error;
    ctx.log(
      {
        en: `${code}: ${text.en} Retrying on the current leader controller.`,
        zh: `${code}：${text.zh}将在当前 leader 上重试。`,
      },
      'err',
    );
    return onLeaderInRun(ctx, clusterId, controllers, work);
  }
}

/** Returns the leader's entries for these aliases. Throws SETUP-CLASH if one is listed with a different address. */
export async function listedNodes(
  session: DdbSession,
  nodes: { alias: string; host: string; port: number }[],
): Promise<Map<string, ClusterNode>> {
  const rows = new Map((await clusterPerf(session)).map((row) => [row.alias, row]));
  const found = nodes.flatMap((node): [string, ClusterNode][] => {
    const row = rows.get(node.alias);
    if (!row) return [];
    if (row.host !== node.host || row.port !== node.port) throw clash(node.alias, row);
    return [[node.alias, row]];
  });
  return new Map(found);
}

function clash(alias: string, { site }: ClusterNode): AppError {
  return new AppError('SETUP-CLASH', {
    en: `The leader controller already lists a node named ${alias} at a different address.`,
    zh: `leader 的节点列表中已有同名节点 ${alias}，但地址不同。`,
    seen: site,
    remedy: {
      en: 'Choose a different alias for the new node and review the change again.',
      zh: '请更换别名并重新预览。',
    },
  });
}

type RowsChange = Pick<SaveRowsArgs, 'add' | 'remove' | 'settings'>;

const siteIn = (row: string) => row.split(',', 1)[0]?.trim() ?? '';
const aliasIn = (row: string) => siteIn(row).split(':')[2] ?? '';

/** Returns whether the leader's list has these rows and none of those aliases. */
export async function hasRows(
  session: DdbSession,
  { add, remove }: Pick<RowsChange, 'add' | 'remove'>,
): Promise<boolean> {
  const rows = await getClusterNodesCfg(session);
  const has = new Set(rows.map(siteIn));
  const wanted = new Set(add.map(siteIn));
  // A node that moves is removed at one address and added at another.
  const left = rows.filter((row) => remove.includes(aliasIn(row)) && !wanted.has(siteIn(row)));
  return [...wanted].every((site) => has.has(site)) && left.length === 0;
}

/** Saves rows and lines through the leader and reads them back. Throws SETUP-NOT-SAVED if the list was not updated. */
export async function saveRows(ctx: ActionContext, session: DdbSession, change: RowsChange): Promise<void> {
  await saveSettingLines(session, change.settings);
  const rows = await saveNodeRows(session, change);
  if (rows)
    return ctx.log({
      en: `Deck saved cluster.nodes and read it back from the leader controller to confirm the change. The file now has ${rows.length} rows`,
      zh: `cluster.nodes：${rows.length} 行，已从 leader 读回确认`,
    });
  throw new AppError('SETUP-NOT-SAVED', {
    en: 'The leader controller accepted the change to the cluster’s node list, but the change was missing when Deck read the list back.',
    zh: 'leader 已应答，但回读的节点列表中没有这次变更。',
    remedy: {
      en: 'Another user may be editing the node list. Check the cluster’s node list, then resume the run.',
      zh: '可能有其他人正在修改节点列表，请检查后继续执行。',
    },
  });
}

/** Returns the query's result, or undefined if no node responded: `check` then leaves the decision to `apply`. */
export async function ifAsked<T>(ctx: ActionContext, ask: () => Promise<T>): Promise<T | undefined> {
  try {
    return await ask();
  } catch (error) {
    ctx.signal.throwIfAborted();
    if (!isDdbError(error)) throw error;
    return undefined;
  }
}
