// Hold files that no operation owns. They keep a host's services from starting its nodes.
import 'server-only';
import pMap from 'p-map';
import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { hasHold } from '@/lib/cluster/rollout/hold';
import type { OperateFacts } from '@/lib/cluster/rollout/operate-facts';
import { isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { hostsNotRestored } from '@/lib/operations/metadata-backup/unfinished-restore';
import { db } from '@/lib/platform/db/client';
import { newestFirst } from '@/lib/runs/order';
import type { ClusterState } from '@/lib/state/types';

const HOSTS_AT_ONCE = 20;

/** An unreachable host counts as not held, because the start's own checks report it. */
const isHeld = ({ hostId, dir }: ResolvedInstallation): Promise<boolean> =>
  onHost(hostId, (conn) => hasHold({ conn, signal: AbortSignal.timeout(CHECK_MS) }, dir)).catch(
    (error: unknown) => {
      if (!isAppError(error)) throw error;
      return false;
    },
  );

export async function findHolds(cluster: ResolvedCluster, chosen: string[]): Promise<OperateFacts['held']> {
  const own = cluster.installations.filter(
    (at) => !at.watchedOnly && nodesIn(at).some(({ alias }) => chosen.includes(alias)),
  );
  const found = await pMap(own, async (at) => ((await isHeld(at)) ? nodesIn(at) : []), {
    concurrency: HOSTS_AT_ONCE,
  });
  const aliases = found.flat().map(({ alias }) => alias);
  if (aliases.length === 0) return undefined;
  const upgrade = await db().upgrade.findFirst({
    where: { clusterId: cluster.id },
    orderBy: newestFirst,
    select: { state: true },
  });
  return {
    aliases,
    afterClosedUpgrade: upgrade?.state === 'ended',
    notRestored: await hostsNotRestored(cluster.id),
  };
}

/** Returns those of the `nodes` whose hold belongs to no maintenance and no unfinished operation. */
export function nodesWithStrayHolds(
  state: ClusterState,
  { held }: OperateFacts,
  nodes: NodeArgs[],
): NodeArgs[] {
  const owned = state.unfinished.flatMap(({ holds }) => holds);
  const isOwned = (address: string): boolean =>
    state.hosts.some((host) => host.address === address && host.maintenance) ||
    state.nodes.some(({ alias, host }) => host === address && owned.includes(alias));
  return nodes.filter(({ alias, address }) => held?.aliases.includes(alias) && !isOwned(address));
}

const missedRestore = (address: string, dir: string): Finding =>
  finding.warning('START-HOLD-RESTORE', {
    en: `The last restore from a metadata backup did not finish on ${address}, so its files may not match those of the other hosts. Deck will delete ${holdPath(dir)} and start its nodes, which could damage the cluster’s metadata.`,
    zh: `上次从元数据备份恢复时，${address} 未完成恢复，其文件可能与其他主机不一致。Deck 将删除 ${holdPath(dir)} 并启动其节点，这可能损坏集群的元数据。`,
    host: address,
    accept: 'answer',
    remedy: {
      en: 'If the other hosts were restored, first run that backup’s restore.sh on this host too. Then confirm.',
      zh: '如果其他主机已恢复，请先在该主机上也执行该备份的 restore.sh，然后再确认。',
    },
  });

export function holdFindings(stray: NodeArgs[], { held }: OperateFacts): Finding[] {
  return [...new Map(stray.map((node) => [`${node.hostId} ${node.dir}`, node])).values()].map(
    ({ hostId, address, dir }) => {
      if (held?.notRestored?.includes(hostId)) return missedRestore(address, dir);
      return held?.afterClosedUpgrade
        ? finding.warning('START-HOLD-UPGRADE', {
            en: `${address} is still held after an upgrade that was closed without rollback, so it may have a different version from the other hosts. Deck will delete ${holdPath(dir)} and start its nodes.`,
            zh: `一次升级被强制结束后，${address} 仍被禁止启动节点，其版本可能与其他主机不同。Deck 将删除 ${holdPath(dir)} 并启动其节点。`,
            host: address,
            accept: 'answer',
            remedy: {
              en: 'Confirm if its version can run beside the others. Otherwise rebuild or replace the host.',
              zh: '若其版本可与其他主机一同运行，请确认；否则请重建或替换该主机。',
            },
          })
        : finding.info('START-HOLD-RELEASED', {
            en: `${holdPath(dir)} on ${address} keeps the services from starting nodes. Nothing needs these nodes to stay down, so Deck will delete it.`,
            zh: `${address} 上的 ${holdPath(dir)} 会阻止系统服务启动节点。目前没有操作要求这些节点保持停止，Deck 将删除该文件。`,
            host: address,
            remedy: {
              en: 'To keep a host’s nodes down, put it in maintenance.',
              zh: '如需让某台主机的节点保持停止，请让该主机进入维护。',
            },
          });
    },
  );
}
