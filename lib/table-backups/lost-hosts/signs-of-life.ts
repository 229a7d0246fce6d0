import 'server-only';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { gatherReinstall } from '@/lib/operations/rebuild/reinstall-facts';
import { peerFindings, presenceOf } from '@/lib/operations/scaling/presence';
import { stillRunning } from '@/lib/table-backups/controller-recovery/former-nodes';

export type Member = ResolvedCluster['hosts'][number];

const responds = (host: string): Finding =>
  finding.error('LOST-HOST-RESPONDS', {
    en: `${host} responds to Deck, so it is not lost.`,
    zh: `${host} 仍能响应 Deck，并未丢失。`,
    host,
    remedy: {
      en: 'Start its nodes. If it was reinstalled, first restore its login and accept its new key. To give the host up, turn it off first.',
      zh: '请启动其节点。如果该主机已重装，请先恢复登录并确认新的主机密钥。如确要弃用该主机，请先将其关机。',
    },
  });

/** A host that is back without its installation or its data is still lost to the cluster. */
async function overSsh(cluster: ResolvedCluster, { id, address }: Member): ReturnType<typeof presenceOf> {
  if (cluster.installations.some((at) => at.hostId === id && at.watchedOnly)) return 'silent';
  const presence = await presenceOf(cluster, address);
  if (presence !== 'there') return presence;
  const { isMissing, lost } = await gatherReinstall(cluster, id);
  const lacksData = lost.some(({ directories }) => directories.some(({ essential }) => essential));
  return isMissing || lacksData ? 'empty' : 'there';
}

/** Returns a blocker for each host that Deck or a peer still sees, and a warning where nobody can tell. */
export async function signsOfLife(cluster: ResolvedCluster, hosts: Member[]): Promise<Finding[]> {
  const asking = peerFindings(
    cluster,
    hosts.map(({ address }) => address),
  );
  const found = hosts.map(async (host): Promise<Finding[]> => {
    const nodes = cluster.installations.filter(({ hostId }) => hostId === host.id).flatMap(nodesIn);
    const [presence, running, peers] = await Promise.all([
      overSsh(cluster, host),
      stillRunning(nodes),
      asking,
    ]);
    if (presence === 'empty') return [];
    if (presence === 'there' || running.length > 0) return [responds(host.address)];
    return peers.filter((each) => each.host === host.address);
  });
  return (await Promise.all(found)).flat();
}
