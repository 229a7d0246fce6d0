import pMap from 'p-map';
import { controllersOf } from '@/lib/cluster/records/layout';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { LostHost } from '@/lib/cluster/rollout/operate-facts';
import { allNodes } from '@/lib/cluster/rollout/steps';
import { isAppError } from '@/lib/core/errors';
import type { Finding } from '@/lib/core/finding';
import { groupBy } from '@/lib/core/group-by';
import { finding } from '@/lib/core/make-finding';
import { withHost } from '@/lib/inventory/hosts/check-hosts';

const HOSTS_AT_ONCE = 20;
const NO_RESPONSE = ['SSH-UNREACHABLE', 'SSH-TIMEOUT', 'SSH-LOST'];

/** The start's own checks report any other error. */
const isLost = (hostId: string): Promise<boolean> =>
  withHost(hostId, async () => false).catch(
    (error: unknown) => isAppError(error) && NO_RESPONSE.includes(error.code),
  );

/** Returns the hosts that do not respond, if the others can elect a leader without them and the nodes in `away`. */
export async function hostsToSkip(cluster: ResolvedCluster, away: string[]): Promise<LostHost[]> {
  const nodes = allNodes(contextOf(cluster)).filter(({ alias }) => !away.includes(alias));
  const byHost = groupBy(nodes, ({ hostId }) => hostId);
  if (byHost.size < 2) return [];
  const found = await pMap(
    byHost,
    async ([hostId, own]) =>
      (await isLost(hostId)) ? [{ address: own[0].address, aliases: own.map(({ alias }) => alias) }] : [],
    { concurrency: HOSTS_AT_ONCE },
  );
  const lost = found.flat();
  const down = new Set([...away, ...lost.flatMap(({ aliases }) => aliases)]);
  const controllers = controllersOf(cluster);
  return controllers.filter(({ alias }) => !down.has(alias)).length * 2 > controllers.length ? lost : [];
}

export const skippedHost = ({ address, aliases }: LostHost): Finding =>
  finding.warning('START-HOST-SKIPPED', {
    en: `${address} does not respond over SSH, so Deck leaves out ${aliases.join(', ')}. While they are down, data with no replica elsewhere is unavailable.`,
    zh: `${address} 的 SSH 无响应，因此本次启动不包含 ${aliases.join('、')}。这些节点停止期间，在其他节点上没有副本的数据不可用。`,
    host: address,
    accept: 'answer',
    remedy: {
      en: 'Confirm to start the other nodes now. Start the cluster again when the host is back, or replace the host. If it has already been replaced, choose “Scan again…” on the cluster’s Overview instead.',
      zh: '确认后将立即启动其余节点。请在该主机恢复后再次启动集群，或替换该主机。若该主机已被替换，请改为在集群的概览页选择“重新扫描…”。',
      targets: ['operation rescan'],
    },
  });
