import { inPlaceNote } from '@/lib/cluster/installations/links';
import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import { versionName } from '@/lib/inventory/packages/name';
import type { InstallationFacts, UpgradeFacts } from './facts';
import { ask } from './question';
import { spaceChecks } from './space';

function architecture({ to }: UpgradeFacts, { host, arch }: InstallationFacts): Finding[] {
  // Each host pulls the image for its own architecture.
  if (!arch || !to.arch || arch === to.arch) return [];
  return [
    finding.error('V-UPG-08', {
      en: `The package is for ${to.arch}, but ${host} is ${arch}`,
      zh: `安装包适用于 ${to.arch}，而 ${host} 为 ${arch}`,
      host,
    }),
  ];
}

function ownership({ clusterId }: UpgradeFacts, { host, dir, recorded }: InstallationFacts): Finding[] {
  if (recorded?.clusterId === clusterId) return [];
  return [
    finding.error('UPGRADE-NOT-OURS', {
      en: `Deck has no record that the installation directory ${dir} on ${host} belongs to this cluster`,
      zh: `Deck 中没有记录表明 ${host} 上的安装目录 ${dir} 属于本集群`,
      host,
    }),
  ];
}

function program({ from }: UpgradeFacts, at: InstallationFacts): Finding[] {
  const { host, recorded, binarySha256 } = at;
  if (!recorded) return [];
  const seen = versionName(recorded);
  if (recorded.version !== from.version || recorded.variant !== from.variant)
    return [
      finding.warning('V-UPG-01', {
        en: `${host} has version ${seen}, but the cluster’s version is ${versionName(from)}`,
        zh: `${host} 上的版本为 ${seen}，与集群版本 ${versionName(from)} 不一致`,
        host,
      }),
    ];
  if (!binarySha256 || binarySha256 === recorded.binarySha256) return [];
  return [
    finding.warning('V-UPG-01', {
      en: `The DolphinDB executable on ${host} has changed since Deck installed it`,
      zh: `${host} 上的 DolphinDB 可执行文件在 Deck 安装后被更改过`,
      host,
      seen: `SHA-256 ${binarySha256}`,
      why: {
        en: 'Someone replaced the DolphinDB executable without using Deck. If you upgrade and then roll back, you get the executable that is on the host now, not the one that Deck originally installed.',
        zh: '有人在 Deck 之外替换了 DolphinDB 可执行文件。若回退本次升级，恢复的是主机上现有的文件，而不是 Deck 当初安装的文件。',
      },
    }),
  ];
}

function tools({ host, missingTools }: InstallationFacts): Finding[] {
  if (missingTools.length === 0) return [];
  return [
    finding.error('H-TLS-01', {
      en: `${host} is missing ${missingTools.join(', ')}`,
      zh: `${host} 缺少 ${missingTools.join('、')}`,
      host,
      remedy: { en: 'Install the missing tools.', zh: '请先安装。' },
    }),
  ];
}

function plugins({ to, installations }: UpgradeFacts): Finding[] {
  const found = [...new Set(installations.flatMap((each) => each.plugins ?? []))].sort();
  if (found.length === 0) return [];
  const { plugins: shipped } = to;
  if (shipped === undefined)
    return [
      finding.warning('V-UPG-07', {
        en: `Plugins on the hosts: ${found.join(', ')}. Until the new package is downloaded, Deck cannot check whether it includes these plugins`,
        zh: `主机上的插件：${found.join('、')}。新安装包下载之前，Deck 无法确认其中是否包含这些插件`,
      }),
      ask(
        'PLUGINS',
        `I have checked that these plugins are available for version ${to.version}.`,
        `这些插件有 ${to.version} 对应的版本。`,
      ),
    ];
  const left = found.filter((name) => !shipped.includes(name));
  if (left.length === 0)
    return [
      finding.info('V-UPG-07', {
        en: `Plugins that will be upgraded with the binaries: ${found.join(', ')}`,
        zh: `随程序一同更新的插件：${found.join('、')}`,
      }),
    ];
  return [
    finding.warning('V-UPG-07', {
      en: `These plugins are not in the new package and will not be upgraded: ${left.join(', ')}`,
      zh: `以下插件不在新安装包中，不会随之升级：${left.join('、')}`,
      why: {
        en: 'DolphinDB can reject a plugin that was built for another release. A node may fail to start if a scheduled job or stored function (function view) uses such a plugin.',
        zh: 'DolphinDB 可能拒绝加载版本不匹配的插件。若定时作业或函数视图用到此类插件，节点可能无法启动。',
      },
      remedy: {
        en: 'Before you upgrade, get builds of these plugins for the new version. Install them after the upgrade. If a node cannot start during the upgrade because it needs the new plugins, install them and then resume the upgrade.',
        zh: '请在升级前准备好新版本对应的插件，升级后替换。若节点因缺少插件而无法启动，请先替换插件，再继续升级。',
      },
    }),
    ask(
      'PLUGINS',
      `I will update these plugins myself: ${left.join(', ')}.`,
      `插件 ${left.join('、')} 由我自行处理。`,
    ),
  ];
}

/** Checks each installation's owner, binary, architecture, tools and disk space, and the plugins across all of them. */
export function hostChecks(facts: UpgradeFacts): Finding[] {
  const perHost = facts.installations.flatMap((at) =>
    at.error
      ? [finding.error(at.error.code, { ...at.error.text, host: at.host })]
      : [
          ...ownership(facts, at),
          ...program(facts, at),
          ...architecture(facts, at),
          ...tools(at),
          ...spaceChecks(facts, at),
        ],
  );
  const locations = facts.installations.map(({ host, dir, links = [] }) => ({ host, dir, links }));
  return [...perHost, ...inPlaceNote('UPGRADE-IN-PLACE', locations), ...plugins(facts)];
}
