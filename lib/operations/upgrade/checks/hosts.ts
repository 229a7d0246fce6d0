import { inPlaceNote } from '@/lib/cluster/installations/links';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { sameVersion } from '@/lib/core/lint/version';
import { versionName } from '@/lib/inventory/packages/name';
import type { InstallationFacts, UpgradeFacts } from './facts';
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
  if (!sameVersion(recorded.version, from.version) || recorded.variant !== from.variant)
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

/** Checks each installation's owner, binary, architecture, tools and disk space. */
export function hostChecks(facts: UpgradeFacts): Finding[] {
  const perHost = facts.installations.flatMap((at) =>
    at.error
      ? [
          finding.error(at.error.code, {
            ...at.error.text,
            host: at.host,
            seen: at.error.seen,
            remedy: at.error.remedy,
          }),
        ]
      : [
          ...ownership(facts, at),
          ...program(facts, at),
          ...architecture(facts, at),
          ...tools(at),
          ...spaceChecks(facts, at),
        ],
  );
  const locations = facts.installations.map(({ host, dir, links = [] }) => ({ host, dir, links }));
  return [...perHost, ...inPlaceNote('UPGRADE-IN-PLACE', locations)];
}
