import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { compareVersions, predates } from '@/lib/core/lint/version';
import { buildFits, JIT_IN_ABI_SINCE, versionName } from '@/lib/inventory/packages/name';
import { type Compatibility, compatibilityOf, ratedPart } from './compatibility';
import type { UpgradeFacts } from './facts';
import { ask } from './question';

function order({ from, to }: UpgradeFacts): Finding[] {
  const difference = compareVersions(to.version, from.version);
  if (difference > 0) return [];
  if (difference === 0)
    return [
      finding.error('V-UPG-01', {
        en: `The cluster already has version ${versionName(to)}`,
        zh: `集群已是 ${versionName(to)} 版本`,
        remedy: { en: 'Choose a newer package.', zh: '请选择更新的安装包。' },
      }),
    ];
  return [
    finding.error('V-UPG-01', {
      en: `${versionName(to)} is older than ${versionName(from)}`,
      zh: `${versionName(to)} 低于当前版本 ${versionName(from)}`,
      why: {
        en: 'An older DolphinDB version cannot read metadata written by a newer version. To return to the version you had before an upgrade, roll back on the Maintenance → Upgrade page.',
        zh: '旧版本 DolphinDB 无法读取新版本写入的元数据。如需回到升级前的版本，请在“运维 → 升级”页回退。',
      },
    }),
  ];
}

/** DolphinDB maintains 2.00 and 3.00 side by side, so a higher number can be an earlier release. */
function earlierRelease({ from, to }: UpgradeFacts): Finding[] {
  if (compareVersions(to.version, from.version) <= 0 || !predates(to.version, from.version)) return [];
  return [
    finding.warning('V-UPG-01', {
      en: `${to.version} belongs to an earlier release than ${from.version}. It lacks later changes, and may not read data that ${from.version} has written`,
      zh: `${to.version} 所属的版本早于 ${from.version} 发布，不含此后的改动，可能无法读取 ${from.version} 写入的数据`,
      remedy: { en: 'Choose a later 3.00 package.', zh: '请选择更新的 3.00 安装包。' },
      accept: 'read',
    }),
  ];
}

function variant({ from, to }: UpgradeFacts): Finding[] {
  if (buildFits(from.variant, to)) return [];
  const word = (name: string) => name || 'standard';
  return [
    finding.error('V-UPG-08', {
      en: `The cluster uses the ${word(from.variant)} build, but the package is the ${word(to.variant)} build`,
      zh: `集群的变体为“${from.variant || '标准版'}”，而安装包的变体为“${to.variant || '标准版'}”`,
      remedy: {
        en: 'Choose a package of the same build as the cluster (standard, ABI or JIT). To upgrade a JIT cluster to version 3.00.6 or later, choose the ABI build instead.',
        zh: '请选择与集群变体（标准版、ABI 或 JIT）相同的安装包。JIT 版集群升级到 3.00.6 或更高版本时，请改选 ABI 版。',
      },
    }),
  ];
}

/** In 3.00.6, the JIT and ARM64 builds moved to the newer C++ ABI. */
function pluginAbi({ from, to }: UpgradeFacts): Finding[] {
  const isNewer = (version: string) => compareVersions(version, JIT_IN_ABI_SINCE) >= 0;
  const changes = from.variant === 'JIT' || to.arch === 'aarch64';
  if (!changes || isNewer(from.version) || !isNewer(to.version) || !buildFits(from.variant, to)) return [];
  return [
    finding.warning('V-UPG-08', {
      en: `Plugins built for your current version will not work with ${to.version}, because the new package uses a newer C++ binary interface (ABI=1)`,
      zh: `${to.version} 的安装包改用了新的 C++ 二进制接口（ABI=1），为当前版本编译的插件将无法使用`,
      remedy: {
        en: 'Before you upgrade, get an ABI=1 build of each plugin that the new package does not include. Recompile your own plugins with ABI=1.',
        zh: '请在升级前为新安装包未附带的插件准备好 ABI=1 版本；自行开发的插件须以 ABI=1 重新编译。',
      },
    }),
  ];
}

function unknownLevel({ from, to }: UpgradeFacts, { sources }: Compatibility): Finding[] {
  const seen = sources.join('\n');
  return [
    finding.warning('V-UPG-02', {
      en: `Deck does not know how compatible DolphinDB ${from.version} is with ${to.version}. Look up the compatibility level in DolphinDB’s release notes`,
      zh: `Deck 不知道从 ${from.version} 升级到 ${to.version} 的兼容性等级，请查阅 DolphinDB 的版本说明`,
      seen,
      why: {
        en: 'The compatibility level in DolphinDB’s release notes shows whether a rollback is still possible once the new version has written data.',
        zh: '该等级决定写入新数据后能否回退到旧版本。',
      },
    }),
    ask(
      'UPGRADE-ASK-COMPATIBILITY',
      `I have read the release notes from ${from.version} to ${to.version}.`,
      `我已阅读 ${from.version} 至 ${to.version} 的版本说明。`,
      { routine: true },
    ),
  ];
}

function knownLevel(compatibility: Compatibility): Finding[] {
  const { level: found, isComplete, sources } = compatibility;
  // A release that the catalogue lacks may have a lower level, so a level above 2 is shown only if all are known.
  if (found === null || (found > 2 && !isComplete)) return [];
  const seen = sources.join('\n');
  const part = ratedPart(compatibility);
  const back =
    found <= 2
      ? {
          en: 'you cannot roll back the upgrade once new data has been written',
          zh: '仅在未写入新数据时可以回退',
        }
      : found <= 4
        ? { en: 'you can roll back using the backup', zh: '可通过备份回退' }
        : {
            en: 'the old version can still read everything that the new version writes',
            zh: '旧版本可以读取新版本写入的全部内容',
          };
  const severity = found <= 2 ? 'warning' : 'info';
  return [
    finding[severity]('V-UPG-02', {
      en: `DolphinDB rates ${part.en} as compatibility level ${found}, which means that ${back.en}`,
      zh: `${part.zh}的兼容性等级为 ${found}：${back.zh}`,
      seen,
      why: {
        en: 'If a rollback restores the metadata from the backup, any data written since the upgrade is lost.',
        zh: '回退时若从备份恢复元数据，升级后写入的数据将丢失。',
      },
    }),
  ];
}

function level(facts: UpgradeFacts, isRolling: boolean): Finding[] {
  const compatibility = compatibilityOf(facts.from.version, facts.to.version);
  return [
    ...knownLevel(compatibility),
    // The rolling checks already send the user to the same release notes.
    ...(compatibility.isComplete || isRolling ? [] : unknownLevel(facts, compatibility)),
  ];
}

/** Checks the package against the cluster: order of versions, build, compatibility level. */
export function packageChecks(facts: UpgradeFacts, { isRolling = false } = {}): Finding[] {
  return [
    ...order(facts),
    ...earlierRelease(facts),
    ...variant(facts),
    ...pluginAbi(facts),
    ...level(facts, isRolling),
  ];
}
