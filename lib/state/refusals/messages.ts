import { deckCommand } from '@/lib/core/commands/deck-command';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy, Text } from '@/lib/core/text';
import { hasMajority } from '@/lib/core/topology/majority';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { isKeptDown, isOutOfReach } from '../scope';
import type { ClusterState, HostState } from '../types';
import { ifRenumbered, ifSshMoved, names, sentences } from '../wording';

export function inMaintenanceRefusal({ name }: { name: string }): Finding {
  return finding.error('HOST-IN-MAINTENANCE', {
    en: `This operation needs the nodes on ${name}, which is in maintenance.`,
    zh: `此操作需要 ${name} 上的节点，但该主机正在维护。`,
    remedy: {
      en: `First leave maintenance on the host’s page, or with “${deckCommand.leaveMaintenance(name)}”. If the host is lost, rebuild or replace it.`,
      zh: `请先在主机页面退出维护，或执行“${deckCommand.leaveMaintenance(name)}”。若主机已损坏，请重建或替换。`,
    },
  });
}

const followAdvice: Text = {
  en: 'First take the next step that the cluster’s Overview and “deck status” show.',
  zh: '请先执行集群“概览”页或“deck status”给出的下一步。',
};

function accessRemedy({ address, access, seenByPeers, declaredLost }: HostState): Remedy {
  if (declaredLost) return followAdvice;
  if (access === 'no-ssh' || seenByPeers === 'yes')
    return {
      en: `${address} is still running. Restore Deck’s SSH access to it, then try again. Checking the host on the Hosts page shows why the login fails.`,
      zh: `${address} 仍在运行。请恢复 Deck 对它的 SSH 访问后重试。在“主机”页检查该主机可查看登录失败的原因。`,
      targets: ['page hosts'],
    };
  return {
    en: `Check the power and network of ${address}, and try again when it is back. The cluster’s Overview and “deck status” show what you can do without it.`,
    zh: `请检查 ${address} 的电源和网络，待其恢复后重试。集群“概览”页和“deck status”会给出没有该主机时可以执行的操作。`,
  };
}

export function hostNeeded(host: HostState): Finding {
  const { address, access, declaredLost } = host;
  const moved = ifSshMoved([host]) ?? (access === 'unreachable' && ifRenumbered);
  const refusal = finding.error('SSH-UNREACHABLE', {
    en: `This operation needs ${address}, and Deck cannot sign in to that host.`,
    zh: `此操作需要 ${address}，但 Deck 无法登录该主机。`,
    host: address,
    remedy: sentences(accessRemedy(host), !declaredLost && moved),
  });
  return { ...refusal, rule: host.accessError ?? refusal.rule };
}

export const hostEmptied = ({ address }: HostState): Finding =>
  finding.error('HOST-EMPTIED', {
    en: `This operation needs ${address}, which has lost its installation or its data.`,
    zh: `此操作需要 ${address}，但该主机的安装目录或数据已丢失。`,
    host: address,
    remedy: followAdvice,
  });

/** Returns how to get a leader with the hosts that there are. */
export function leaderRemedy({ nodes, hosts, unfinished }: ClusterState): Text {
  const controllers = nodes.filter(holdsMetadata);
  const elects = (some: HostState[]): boolean =>
    hasMajority(
      controllers.filter(({ host }) => some.some(({ address }) => address === host)).length,
      controllers.length,
    );
  const usable = hosts.filter((host) => !isOutOfReach(host) && !host.emptied);
  const inService = usable.filter((host) => !isKeptDown(host));
  if (!elects(usable) || unfinished.some(({ holds }) => holds.length > 0)) return followAdvice;
  if (!elects(inService)) {
    const names = usable.filter(isKeptDown).map(({ name, address }) => name ?? address);
    return {
      en: `First leave maintenance on ${names.join(', ')}.`,
      zh: `请先让 ${names.join('、')} 退出维护。`,
    };
  }
  const canStart = controllers.some(
    ({ host, condition }) =>
      ['down', 'stopped'].includes(condition) && inService.some(({ address }) => address === host),
  );
  return canStart ? { en: 'Start the cluster first.', zh: '请先启动集群。' } : followAdvice;
}

export const noLeader = (state: ClusterState): Finding =>
  finding.error('OPERATE-NO-LEADER', {
    en: 'This operation needs a leader controller or a running standalone server, and there is none.',
    zh: '此操作需要 leader 控制节点或正在运行的单节点，但当前没有。',
    remedy: leaderRemedy(state),
  });

export const busy = (title: Text): Finding =>
  finding.error('RUN-ACTIVE', {
    en: `This cluster is busy: "${title.en}" has not finished yet.`,
    zh: `该集群正忙：“${title.zh}”尚未结束。`,
    remedy: {
      en: 'Wait for the cluster’s current run to finish, or cancel that run. Then try again.',
      zh: '请等待集群当前的任务结束，或取消该任务，然后重试。',
    },
  });

export function heldByRun(title: Text, aliases: string[]): Finding {
  const { en, zh } = names(aliases);
  return finding.error('RUN-ACTIVE', {
    en: `"${title.en}" is running, and does not let you start ${en} now. It needs these nodes down, or is changing their files.`,
    zh: `“${title.zh}”正在执行，目前不能启动 ${zh}：该任务需要这些节点保持停止，或正在修改其文件。`,
    remedy: {
      en: 'Start only the other nodes, or take the next step that the cluster’s Overview and “deck status” show.',
      zh: '请只启动其他节点，或执行集群“概览”页或“deck status”给出的下一步。',
    },
  });
}

export const notResumable: Finding = finding.error('RUN-NOT-RESUMABLE', {
  en: 'This run’s plan no longer fits the cluster, so you cannot resume it.',
  zh: '该任务的计划已与集群现状不符，无法继续。',
  remedy: followAdvice,
});

export const stillPaused: Finding = finding.error('UPGRADE-END-STATE', {
  en: 'You cannot close an upgrade while its run is paused.',
  zh: '升级任务处于暂停状态，不能强制结束。',
  remedy: { en: 'Cancel the paused run first.', zh: '请先取消已暂停的任务。' },
});
