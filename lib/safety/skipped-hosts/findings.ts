// The confirmations for skipping a host. Each says whether its nodes still run.

import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { majorityOf } from '@/lib/core/topology/majority';
import { holdsMetadata, isStandaloneNode } from '@/lib/core/topology/roles';
import { maintained as inMaintenance } from '@/lib/state/refusals/holds';
import { isKeptDown } from '@/lib/state/scope';
import type { ClusterState } from '@/lib/state/types';
import { ifRenumbered, overSsh, sentences } from '@/lib/state/wording';
import { canElect, type SkippedHost } from './skip';

export function nodesThere({ running }: Pick<SkippedHost, 'running'>): Text {
  if (running.length === 0)
    return { en: 'Deck cannot tell whether its nodes are running.', zh: 'Deck 无法确定其节点是否在运行。' };
  return {
    en: `These nodes are still running there: ${running.join(', ')}.`,
    zh: `该主机上的以下节点仍在运行：${running.join('、')}。`,
  };
}

export function startSkips(host: SkippedHost): Finding {
  const { address, aliases } = host;
  const nodes = nodesThere(host);
  return finding.warning('START-HOST-SKIPPED', {
    en: `Deck cannot sign in to ${overSsh(host).address} over SSH, so it leaves out ${aliases.join(', ')}. ${nodes.en} While a data node is down, data with no replica elsewhere is unavailable.`,
    zh: `Deck 无法通过 SSH 登录 ${overSsh(host).address}，因此本次启动不包含 ${aliases.join('、')}。${nodes.zh}数据节点停止期间，在其他节点上没有副本的数据不可用。`,
    host: address,
    // The start takes nothing from the cluster, and Deck advises it in this outage.
    accept: 'read',
    routine: true,
    remedy: sentences(
      {
        en: 'Confirm to start the other nodes now. Deck offers to start the rest when the host is back. If it has already been replaced, choose “Scan again…” on the cluster’s Overview instead.',
        zh: '确认后将立即启动其余节点。该主机恢复后，Deck 会提示启动其上的节点。若该主机已被替换，请改为在集群的概览页选择“重新扫描…”。',
        targets: ['operation rescan'],
      },
      host.access === 'unreachable' && ifRenumbered,
    ),
  });
}

export function stopSkips(host: SkippedHost): Finding {
  const { address, aliases } = host;
  const nodes = nodesThere(host);
  return finding.warning('STOP-HOST-SKIPPED', {
    en: `Deck cannot sign in to ${overSsh(host).address} over SSH, so it does not stop ${aliases.join(', ')}. ${nodes.en} The host’s services may also start them when it boots.`,
    zh: `Deck 无法通过 SSH 登录 ${overSsh(host).address}，因此不会停止 ${aliases.join('、')}。${nodes.zh}该主机开机时，系统服务也可能启动这些节点。`,
    host: address,
    accept: 'answer',
    remedy: {
      en: 'Confirm to stop the other nodes now. Deck offers to stop the rest when the host is back. If the host is on, stop its nodes there before you switch it off.',
      zh: '确认后将立即停止其余节点。该主机恢复后，Deck 会提示停止其上的节点。若该主机仍处于开机状态，请先在该主机上停止节点，再关机。',
    },
  });
}

export function backupSkips(host: SkippedHost): Finding {
  const { address } = host;
  const nodes = nodesThere(host);
  return finding.warning('BACKUP-HOST-SKIPPED', {
    en: `Deck cannot sign in to ${overSsh(host).address} over SSH, so this backup will be partial. ${nodes.en} You cannot restore the cluster from a partial backup, and it replaces no complete one.`,
    zh: `Deck 无法通过 SSH 登录 ${overSsh(host).address}，因此本次备份将不完整。${nodes.zh}不完整的备份不能用于恢复整个集群，也不会取代任何完整备份。`,
    host: address,
    accept: 'answer',
    remedy: {
      en: 'Confirm to save the other hosts’ files now. Deck offers a complete backup when the host is back.',
      zh: '确认后将立即保存其余主机上的文件。该主机恢复后，Deck 会提示进行完整备份。',
    },
  });
}

/** Returns the blocker for a run that starts nodes, if no leader can be elected without the `skipped` hosts. */
export function electionRefusals(state: ClusterState, skipped: SkippedHost[]): Finding[] {
  const controllers = state.nodes.filter(holdsMetadata);
  const maintained = state.hosts.filter(isKeptDown);
  const without = (away: { address: string }[]): string[] =>
    controllers.flatMap(({ alias, host }) => (away.some(({ address }) => address === host) ? [] : alias));
  const left = without([...skipped, ...maintained]);
  if (skipped.length === 0 || controllers.some(isStandaloneNode) || canElect(state, left)) return [];
  const total = controllers.length;
  const hosts = [
    ...new Set(controllers.flatMap(({ alias, host }) => (left.includes(alias) ? [] : host))),
  ].join(', ');
  const refusal = finding.error('OPERATE-NO-ELECTION', {
    en: `No leader can be elected without ${hosts}. The other hosts have ${left.length} of ${total} controllers, and a leader needs ${majorityOf(total)}. Data and compute nodes cannot start without one.`,
    zh: `缺少 ${hosts} 就无法选出 leader：${total} 个控制节点中，其余主机上只有 ${left.length} 个，而选举至少需要 ${majorityOf(total)} 个。没有 leader，数据节点和计算节点无法启动。`,
    remedy: sentences(
      {
        en: 'Make a controller’s host reachable over SSH, then try again. If it will never return, declare it lost on the cluster’s Overview, and follow the next step shown there.',
        zh: '请先恢复与控制节点所在主机的 SSH 连接，然后重试。若主机无法恢复，请在集群的概览页将其声明为永久丢失，再按页面提示的下一步操作。',
        targets: ['page overview'],
      },
      skipped.some(({ access }) => access === 'unreachable') && ifRenumbered,
    ),
  });
  const helps =
    canElect(state, without(skipped)) && maintained.find((host) => without([host]).length < total);
  return [helps ? { ...refusal, remedy: inMaintenance(helps).remedy } : refusal];
}
