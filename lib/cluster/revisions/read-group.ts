import 'server-only';
import { askLeader, opener, strangerIn } from '@/lib/cluster/installations/sessions/leader';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { type Text, withSentence } from '@/lib/core/text';
import { getClusterNodesCfg, loadClusterNodesConfigs } from '@/lib/protocols/dolphindb/cluster-config';
import { isDdbError, type Site } from '@/lib/protocols/dolphindb/errors';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { GROUP_KEYS, type GroupKey, groupText } from './documents';

const ASK_MS = 3000;

/** The Raft group's content, as config files. */
export interface GroupContent {
  texts: Record<GroupKey, string>;
  /** The controller that it was read from. */
  by: Site;
  /** Set when no leader could be queried. */
  problem?: Text;
}

const LOAD = { 'cluster.cfg': loadClusterNodesConfigs, 'cluster.nodes': getClusterNodesCfg };

/** Returns the Raft group's config files from the controller of a signed-in session. Those outside `keys` are empty. */
export async function groupTexts(
  session: DdbSession,
  timeoutMs = ASK_MS,
  keys: readonly GroupKey[] = GROUP_KEYS,
): Promise<GroupContent['texts']> {
  const texts = { 'cluster.cfg': '', 'cluster.nodes': '' };
  for (const key of keys) texts[key] = groupText(key, await LOAD[key](session, { timeoutMs }));
  return texts;
}

async function ask(
  controllers: NodeArgs[],
  site: Site,
  account: { user: string; password: string },
  keys: readonly GroupKey[],
): Promise<Record<GroupKey, string>> {
  return closeAfter(await opener(controllers)(site, ASK_MS), async (session) => {
    await session.login(account.user, account.password, { timeoutMs: ASK_MS });
    return groupTexts(session, ASK_MS, keys);
  });
}

const behind = (site: Site): Text => ({
  en: `Deck read this file from ${site.alias ?? site.host}, which is not the leader controller. The content may be out of date.`,
  zh: `读取自 ${site.alias ?? site.host}（非 leader），内容可能滞后。`,
});

/**
 * Returns the Raft group's content, from the leader or else from any controller that responds. Throws GROUP-SILENT
 * with the last error if none does, a reply that cannot tell as it is, and DDB-OTHER-NODE if other nodes respond on their addresses.
 */
export const readGroup = (
  cluster: ResolvedCluster,
  keys: readonly GroupKey[] = GROUP_KEYS,
): Promise<GroupContent> => sharingSessions(() => askInTurn(cluster, keys));

async function askInTurn(cluster: ResolvedCluster, keys: readonly GroupKey[]): Promise<GroupContent> {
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
      const texts = await ask(controllers, site, account, keys);
      return { texts, by: site, ...(site === view.leader ? {} : { problem: behind(site) }) };
    } catch (error) {
      last = error;
    }
  }
  throw isDdbError(last, 'DDB-AUTH', 'DDB-OTHER-NODE') || cannotTellOf(last) ? last : silent(last);
}

function silent(cause: unknown): AppError {
  const why = isAppError(cause) ? `${cause.code}: ${cause.detail.seen ?? cause.text.en}` : undefined;
  const message = {
    en: 'Cannot read the configuration from any controller.',
    zh: '无法从任何控制节点读取集群配置。',
  };
  return new AppError('GROUP-SILENT', {
    ...withSentence(message, isDdbError(cause, 'DDB-ERROR', 'DDB-UNENCRYPTED') ? cause.text : undefined),
    ...(isDdbError(cause, 'DDB-UNENCRYPTED') && { remedy: cause.detail.remedy }),
    ...(why ? { seen: why } : {}),
    cause,
  });
}
