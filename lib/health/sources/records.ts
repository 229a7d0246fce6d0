// What Deck's own records show: who gets alerts, an open upgrade, unknown hosts, metadata without a copy,
// security settings that wait for a restart, and the default password.

import { seeNextStep } from '@/lib/alerts/checks/check';
import { follows } from '@/lib/alerts/checks/links';
import { checks } from '@/lib/alerts/checks/list';
import { isSecuritySetting } from '@/lib/core/lint/security-rules';
import type { Text } from '@/lib/core/text';
import type { HealthFacts } from '../facts';
import type { Problem, Source } from '../problem';

type Found = Pick<Problem, 'key' | 'area' | 'title' | 'message' | 'remedy' | 'href'> & Partial<Problem>;

function* channelGaps({ channels, unsent }: HealthFacts['coverage']): Iterable<Found> {
  const place = { area: 'notifications', href: '/alerts/channels' } as const;
  if (channels.length === 0)
    yield {
      ...place,
      key: 'no-channel',
      title: { en: 'Nobody will be told of an alert', zh: '告警不会通知任何人' },
      message: { en: 'No enabled channel receives these alerts.', zh: '没有已启用的渠道接收这里的告警。' },
      remedy: {
        en: 'As an administrator, add a channel or widen the filter of one. Then send a test message.',
        zh: '请由管理员添加渠道，或放宽现有渠道的过滤条件，然后发送测试消息。',
      },
      nextStep: true,
    };
  else if (unsent.length > 0)
    yield {
      ...place,
      key: 'alerts-unsent',
      title: { en: 'Some critical alerts reach nobody', zh: '部分严重告警不会通知任何人' },
      message: {
        en: `No channel receives: ${unsent.map((kind) => checks[kind].name.en).join(', ')}.`,
        zh: `没有渠道接收：${unsent.map((kind) => checks[kind].name.zh).join('、')}。`,
      },
      names: unsent,
      remedy: {
        en: 'As an administrator, add these rules to a channel.',
        zh: '请由管理员将这些规则加入某个渠道。',
      },
    };
  // Only administrators see the channels' names.
  const failing = channels.filter((channel) => channel.failing).map(({ id }) => id);
  if (failing.length > 0)
    yield {
      ...place,
      key: 'channel-failing',
      level: failing.length === channels.length ? 'critical' : 'warning',
      title: checks['channel-failing'].name,
      message: {
        en: `Channels that Deck cannot deliver to: ${failing.length} of ${channels.length}.`,
        zh: `${channels.length} 个渠道中有 ${failing.length} 个无法送达。`,
      },
      names: failing,
      remedy: checks['channel-failing'].remedy,
    };
}

function openUpgrade({ toVersion, state }: NonNullable<HealthFacts['upgrade']>): Found {
  const place = {
    area: 'runs',
    href: 'upgrade',
    names: [toVersion],
    causes: [follows(['incident unfinished'])],
  } satisfies Partial<Found>;
  const message = {
    en: `The upgrade to ${toVersion} is still open. It blocks most other changes.`,
    zh: `升级到 ${toVersion} 的操作尚未结束，期间无法进行大多数其他变更。`,
  };
  return state === 'verify-needed'
    ? {
        ...place,
        message,
        key: 'upgrade-open',
        title: { en: 'Upgrade not finalized', zh: '升级待确认' },
        remedy: {
          en: 'Check your applications, then finalize or roll back.',
          zh: '请验证业务，然后确认升级或回退。',
        },
      }
    : {
        ...place,
        message,
        key: 'upgrade-unfinished',
        title: { en: 'Upgrade unfinished', zh: '升级未完成' },
        nature: 'broken',
        remedy: seeNextStep,
        advice: 'always',
      };
}

const defaultPassword: Found = {
  key: 'default-password',
  area: 'configuration',
  title: { en: 'Default password in use', zh: '仍在使用默认密码' },
  message: {
    en: 'Deck signs in to DolphinDB with the published default password.',
    zh: 'Deck 登录 DolphinDB 时使用的是公开的默认密码。',
  },
  remedy: {
    en: 'Set a new password in the notice at the top of the page.',
    zh: '请在页面顶部的提示中设置新密码。',
  },
  href: '#password',
  nextStep: true,
};

const uncopied = ({ alias, host, days }: NonNullable<HealthFacts['loneMetadata']>): Found => ({
  key: 'metadata-not-copied',
  area: 'backups',
  subject: alias,
  title: {
    en: 'The only controller’s metadata has no copy elsewhere',
    zh: '唯一控制节点的元数据没有异机副本',
  },
  message: {
    en: `No other host has a backup of the metadata of ${alias} from the last ${days} days. If ${host} is lost, no DFS table can be read.`,
    zh: `其他主机上没有 ${alias} 最近 ${days} 天的元数据备份。一旦 ${host} 损坏，所有分布式表都将无法读取。`,
  },
  remedy: {
    en: 'Under Backups → Metadata, turn on the schedule and set “Also copy to” to another host. Then take a backup.',
    zh: '请在“备份 → 元数据”中开启定时备份，将“同时复制到”设为另一台主机，然后创建一份备份。',
    targets: ['page metadata-backups'],
  },
  href: 'backups',
});

/** The check of the files no longer sees a difference that the running node still has. */
const notInForce = ({ alias, name }: HealthFacts['pendingSettings'][number]): Found => ({
  key: 'V-SEC-01',
  area: 'configuration',
  subject: alias,
  names: [name],
  title: { en: 'A security setting waits for a restart', zh: '安全配置需重启后生效' },
  message: {
    en: `${alias} still runs with its former value of the security setting ${name}.`,
    zh: `${alias} 仍在使用安全配置 ${name} 修改前的值。`,
  },
  remedy: { en: 'Restart the node to apply the saved value.', zh: '请重启该节点，使已保存的值生效。' },
  href: 'config/revisions',
});

export const hostsChanged = (hosts: string[]): Text => ({
  en: `This cluster runs nodes on hosts that Deck does not list for it: ${hosts.join(', ')}.`,
  zh: `该集群有节点运行在 Deck 未为其登记的主机上：${hosts.join('、')}。`,
});

const outdated = (hosts: string[]): Found => ({
  key: 'hosts-changed',
  area: 'hosts',
  title: { en: 'The cluster’s hosts have changed', zh: '集群的主机已变更' },
  message: hostsChanged(hosts),
  names: hosts,
  causes: [follows(['incident hosts-changed'])],
  nature: 'broken',
  remedy: seeNextStep,
  advice: 'always',
  href: '/hosts',
});

export function recordSource({
  pendingSettings,
  loneMetadata,
  coverage,
  upgrade,
  hasDefaultPassword,
  scene,
}: HealthFacts): Source {
  const { unlistedHosts = [], activeRun } = scene.state;
  const isUpgrading = activeRun?.kind.startsWith('upgrade');
  const found = [
    ...(unlistedHosts.length > 0 ? [outdated(unlistedHosts)] : []),
    ...channelGaps(coverage),
    ...(upgrade && !isUpgrading ? [openUpgrade(upgrade)] : []),
    ...pendingSettings.filter(({ name }) => isSecuritySetting(name)).map(notInForce),
    ...(loneMetadata ? [uncopied(loneMetadata)] : []),
    ...(hasDefaultPassword ? [defaultPassword] : []),
  ];
  return {
    problems: found.map((each) => ({ level: 'warning', subject: '', at: scene.now, ...each })),
    checks: [],
  };
}
