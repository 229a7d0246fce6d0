// The findings and words of a change in place. Pure.

import { isGroupKey } from '@/lib/cluster/revisions/documents';
import type { Override } from '@/lib/cluster/revisions/types';
import type { CurrentDocument } from '@/lib/core/config/document';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import type { NewNode, NodeChange } from '@/lib/core/topology/change-nodes';
import { addressAfter } from '@/lib/core/topology/change-sites';
import { documentsWithSites, settingsLeft } from '@/lib/core/topology/change-sites-files';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { LicenceBinding } from '@/lib/protocols/dolphindb/licence';
import type { NewSites } from './site-hosts';

/** The hazard of giving stopped controllers new addresses in their files (CTL-31). */
export const editsRaftFiles = (lost: string[]): Finding =>
  finding.warning('SETUP-SITES-RAFT', {
    en: `A controller’s host has lost its address (${lost.join(', ')}), so Deck rewrites the files of the stopped cluster, as DolphinDB’s migration tutorial does. DolphinDB’s reference suggests that a Raft group ignores such edits, and warns that a new address can lose data or prevent a start.`,
    zh: `控制节点所在的主机已没有原地址（${lost.join('、')}），因此 Deck 会按 DolphinDB 迁移教程，在停止集群后改写配置文件。DolphinDB 参考手册表明 Raft 组可能忽略此类修改，并警告更换地址可能导致数据丢失或无法启动。`,
    accept: 'word',
    remedy: {
      en: 'Ask DolphinDB’s support first. Deck backs up the files and the controllers’ metadata. If the group does not form, it goes back and starts the nodes that served before.',
      zh: '请先咨询 DolphinDB 技术支持。Deck 会备份配置文件和控制节点的元数据；若 Raft 组未能组成，会自动恢复，并启动此前提供服务的节点。',
    },
  });

const alsoLost = (host: string): Finding =>
  finding.error('SETUP-SITES-ALSO-LOST', {
    en: `Another host has lost its address too, so its nodes could not start: ${host}.`,
    zh: `另一台主机也已没有原地址，其节点将无法启动：${host}。`,
    host,
    remedy: {
      en: 'Give all renumbered hosts their new addresses in the same change. If this address is mapped to the host (NAT), start the host’s nodes first.',
      zh: '请在同一次变更中为所有地址已变的主机指定新地址。若该地址是映射到主机的（NAT），请先启动该主机上的节点。',
      targets: ['operation setup addresses'],
    },
  });

/** Returns a blocker for each lost address that the change leaves as it is. */
export const leftBehind = (lost: string[], change: NodeChange): Finding[] =>
  lost.filter((host) => addressAfter(change, host) === host).map(alsoLost);

/** Checks that Deck can rewrite everything that gives the nodes their sites. */
export function fileFindings(
  { documents, nodeChange }: { documents: CurrentDocument[]; nodeChange: NodeChange },
  from: ClusterSpec,
  overrides: Override[],
  isRevert: boolean,
): Finding[] {
  const unread = documents.filter(({ key, source }) => source === 'stored' && !(from.ha && isGroupKey(key)));
  const fixed = overrides.filter(({ name, value }) => {
    const option = { key: '', kind: 'agent.cfg' as const, text: `${name}=${value}` };
    return documentsWithSites([option], from, nodeChange)[0]?.text !== option.text;
  });
  return [
    finding.error('SETUP-SITES-UNREAD', {
      en: 'Deck cannot read these config files, so it cannot rewrite them.',
      zh: 'Deck 无法读取以下配置文件，因此无法修改。',
      seen: isRevert ? '' : unread.map(({ key, problem }) => `${key}: ${problem?.en ?? ''}`).join('\n'),
      remedy: {
        en: 'Restore Deck’s access to the hosts. If another host has a new address too, include it in this change. If only its SSH address has changed, edit it on the Hosts page.',
        zh: '请恢复 Deck 对主机的访问。若其他主机也已更换地址，请在本次变更中一并指定；若只是其 SSH 地址有变，请在“主机”页修改。',
        targets: ['page hosts'],
      },
    }),
    finding.error('SETUP-SITES-OPTION', {
      en: 'These command-line options name an old port or address, and would override the config files.',
      zh: '以下命令行选项含有原端口或地址，会覆盖配置文件中的设置。',
      seen: fixed.map(({ alias, name, value }) => `${alias}: -${name} ${value}`).join('\n'),
      remedy: {
        en: 'Move each option from the start script or unit into the node’s config file. Restart the node with that script or unit, and scan the cluster again.',
        zh: '请将这些选项从启动脚本或系统服务移到节点的配置文件中，用该脚本或服务重启节点，再重新扫描集群。',
        targets: ['operation rescan'],
      },
    }),
    finding.warning('SETUP-SITES-LEFT', {
      en: 'These settings contain an old port or address. Deck cannot tell what they mean, and leaves them as they are.',
      zh: '以下配置项含有原端口或地址。Deck 无法判断其含义，因此不作修改。',
      seen: settingsLeft(documentsWithSites(documents, from, nodeChange), from, nodeChange).join('\n'),
      accept: 'read',
      remedy: { en: 'Check them after the change.', zh: '请在变更后检查这些配置项。' },
    }),
  ].filter(({ seen }) => seen);
}

const askVendor: Text = {
  en: 'Ask DolphinDB’s support whether you need a new licence, and install it first.',
  zh: '请向 DolphinDB 技术支持确认是否需要新的授权许可，如需要请先安装。',
};

/** A licence lists no addresses, but may be bound to a port or to the machine. */
export function licenceFindings(
  { from, to }: Record<'from' | 'to', NewNode>,
  bound?: LicenceBinding,
): Finding[] {
  if (bound?.port === from.port && to.port !== from.port)
    return [
      finding.error('SETUP-SITES-LICENCE', {
        en: `The licence of ${from.alias} is bound to port ${from.port}.`,
        zh: `${from.alias} 的授权许可绑定了端口 ${from.port}。`,
        alias: from.alias,
        remedy: askVendor,
      }),
    ];
  if (!bound?.toMachine || to.host === from.host) return [];
  return [
    finding.warning('SETUP-SITES-FINGERPRINT', {
      en: `The licence of ${from.alias} is bound to its machine’s fingerprint, which a new address or host name may change. The node would then not start.`,
      zh: `${from.alias} 的授权许可绑定了机器指纹，更换地址或主机名可能改变指纹，导致节点无法启动。`,
      alias: from.alias,
      accept: 'read',
      remedy: askVendor,
    }),
  ];
}

/** Checks the licences that the nodes reported, by alias, and names the other nodes in one note. */
export function licenceReview(
  pairs: Record<'from' | 'to', NewNode>[],
  bindings: ReadonlyMap<string, LicenceBinding | undefined>,
): Finding[] {
  const found = pairs.flatMap((pair) => licenceFindings(pair, bindings.get(pair.to.alias)));
  const unchecked = pairs.flatMap(({ to }) => (bindings.get(to.alias) ? [] : to.alias));
  if (unchecked.length === 0) return found;
  return [
    ...found,
    finding.info('SETUP-SITES-LICENCE-UNCHECKED', {
      en: `Deck could not check whether the licences of these nodes are bound to a port or machine: ${unchecked.join(', ')}.`,
      zh: `Deck 未能检查以下节点的授权许可是否绑定了端口或机器：${unchecked.join('、')}。`,
      remedy: {
        en: 'If they are, ask DolphinDB’s support whether you need a new licence before this change.',
        zh: '如有绑定，请在变更前向 DolphinDB 技术支持确认是否需要新的授权许可。',
      },
    }),
  ];
}

export const notUpdated = finding.warning('SETUP-SITES-OTHERS', {
  en: 'Deck cannot update clients, stream subscriptions, replication partners, or certificates that name the old address.',
  zh: 'Deck 无法更新客户端、流订阅、异步复制的对端集群，以及含有原地址的证书。',
  remedy: {
    en: 'Change them yourself, as well as scripts, monitoring and firewalls outside the hosts. In other clusters, check masterOfMasterSite and licenseServerSite.',
    zh: '请自行修改，并检查脚本、监控和主机之外的防火墙，以及其他集群的 masterOfMasterSite 和 licenseServerSite。',
  },
});

export const sitesUntouched: Text = {
  en: 'The interrupted run changed no port or address. Deck only starts the nodes that are stopped.',
  zh: '中断的任务未改动任何端口或地址，Deck 只会启动已停止的节点。',
};

export const sitesConsequences = ({ sites }: { sites: NewSites[] }, isRevert: boolean): Text[] => [
  isRevert
    ? {
        en: 'The nodes get their old ports and addresses back, and keep all rows.',
        zh: '节点恢复原端口和地址，数据全部保留。',
      }
    : {
        en: 'The nodes keep their aliases and directories. No data is copied.',
        zh: '节点的别名和目录保持不变，不复制任何数据。',
      },
  ...sites.flatMap(({ address, opens = [] }) =>
    opens.length > 0
      ? {
          en: `Deck opens these ports in the firewall of ${address}, and leaves the old ones open: ${opens.join(', ')}.`,
          zh: `Deck 会在 ${address} 的防火墙中开放以下端口，原端口保持开放：${opens.join('、')}。`,
        }
      : [],
  ),
];
