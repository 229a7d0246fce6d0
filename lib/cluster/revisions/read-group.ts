import 'server-only';
import { askLeader, opener, strangerIn } from '@/lib/cluster/installations/sessions/leader';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { AppError, isAppError } from '@/lib/core/errors';
import type { Text } from '@/lib/core/text';
import { getClusterNodesCfg, loadClusterNodesConfigs } from '@/lib/protocols/dolphindb/cluster-config';
import { isDdbError, type Site } from '@/lib/protocols/dolphindb/errors';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { type GroupKey, groupText } from './documents';

const ASK_MS = 3000;

/** The Raft group's content, as config files. */
export interface GroupContent {
  texts: Record<GroupKey, string>;
  /** The controller that it was read from. */
  by: Site;
  /** Set when no leader could be queried. */
  problem?: Text;
}

/** Returns the Raft group's config files from the controller of a signed-in session. */
export async function groupTexts(session: DdbSession, timeoutMs = ASK_MS): Promise<GroupContent['texts']> {
  const options = { timeoutMs };
  return {
    'cluster.cfg': groupText('cluster.cfg', await loadClusterNodesConfigs(session, options)),
    'cluster.nodes': groupText('cluster.nodes', await getClusterNodesCfg(session, options)),
  };
}

async function ask(
  controllers: NodeArgs[],
  site: Site,
  account: { user: string; password: string },
): Promise<Record<GroupKey, string>> {
  return closeAfter(await opener(controllers)(site, ASK_MS), async (session) => {
    await session.login(account.user, account.password, { timeoutMs: ASK_MS });
    return groupTexts(session);
  });
}

const behind = (site: Site): Text => ({
  en: `Deck read this file from ${site.alias ?? site.host}, which is not the leader controller. The content may be out of date.`,
  zh: `读取自 ${site.alias ?? site.host}（非 leader），内容可能滞后。`,
});

/**
 * Returns the Raft group's content, from the leader or else from any controller that responds. Throws GROUP-SILENT
 * with the last error if none does, and DDB-OTHER-NODE if other nodes respond on their addresses.
 */
export const readGroup = (cluster: ResolvedCluster): Promise<GroupContent> =>
  sharingSessions(() => askInTurn(cluster));

async function askInTurn(cluster: ResolvedCluster): Promise<GroupContent> {
  const controllers = controllersOf(cluster);
  const [account, view] = await Promise.all([
    consoleAccount(cluster.id, controllers),
    askLeader(controllers, ASK_MS),
  ]);
  const others = view.controllers.filter(
    ({ reachable, host, port }) => reachable && !(host === view.leader?.host && port === view.leader.port),
  );
  let last: unknown = strangerIn(view);
  for (const site of [...(view.leader ? [view.leader] : []), ...others]) {
    try {
      const texts = await ask(controllers, site, account);
      return { texts, by: site, ...(site === view.leader ? {} : { problem: behind(site) }) };
    } catch (error) {
      last = error;
    }
  }
  throw isDdbError(last, 'DDB-AUTH', 'DDB-OTHER-NODE') ? last : silent(last);
}

function silent(cause: unknown): AppError {
  const why = isAppError(cause) ? `${cause.code}: ${cause.detail.seen ?? cause.text.en}` : undefined;
  return new AppError('GROUP-SILENT', {
    en: 'Cannot read the configuration from any controller.',
    zh: '无法从任何控制节点读取集群配置。',
    ...(why ? { seen: why } : {}),
    cause,
  });
}
