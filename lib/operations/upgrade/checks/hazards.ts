import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { hasShutdownBug, isLanCluster, shutdownBugFixedIn } from '@/lib/core/lint/shutdown-bug';
import { compareVersions } from '@/lib/core/lint/version';
import type { Text } from '@/lib/core/text';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { versionLine } from '@/lib/inventory/packages/name';
import { NEW_HA_STREAMING } from '@/lib/operations/metadata-backup/rewind-findings';
import { hasArrived, isOrcaOnByDefault, ORCA_OFF } from '@/lib/protocols/dolphindb/releases';
import type { HazardSettings, UpgradeFacts } from './facts';
import { ask } from './question';

interface Hazard {
  /** Whether it affects an upgrade between these versions. */
  when: (from: string, to: string, settings: HazardSettings | undefined) => boolean;
  notice: Finding;
  /** Set if Deck cannot detect whether the cluster is affected. */
  question?: Finding;
}

/** True for versions from the first (included) to the second (not included). */
const within = (version: string, since: string, until: string) =>
  compareVersions(version, since) >= 0 && compareVersions(version, until) < 0;

/** `shell()` is off from 2.00.12.1 and 3.00.0.1 on. */
const shellIsOff = (version: string) =>
  compareVersions(version, versionLine(version) === '3.00' ? '3.00.0.1' : '2.00.12.1') >= 0;

const stays: Text = {
  en: 'Deck waits for every DolphinDB process to exit before it replaces any files. If a controller does not exit, the run stops and says what to do.',
  zh: 'Deck 会等所有 DolphinDB 进程退出后再替换程序。若某个控制节点未能退出，任务会停止并说明处理方法。',
};

/** Known bugs and changed defaults, from DolphinDB's release notes. */
const HAZARDS: Hazard[] = [
  {
    when: (from, to) => within(from, '3.00.0', '3.00.3') && within(to, '3.00.4', '3.00.4.2'),
    notice: finding.warning('V-UPG-12', {
      en: 'In versions 3.00.4 and 3.00.4.1, nodes may fail to start if a scheduled job or stored function (function view) uses a DolphinDB catalog',
      zh: '在 3.00.4 和 3.00.4.1 版本中，若函数视图或定时作业使用了 catalog，节点可能无法启动',
      remedy: { en: 'Choose 3.00.4.2 or later.', zh: '请选择 3.00.4.2 或更高版本。' },
    }),
    question: ask(
      'UPGRADE-ASK-CATALOGUES',
      'I have checked that no function view or scheduled job uses a DolphinDB catalog.',
      '函数视图和定时作业均未使用 catalog。',
    ),
  },
  {
    when: (from, to) => within(from, '2.00.16', '2.00.18') && within(to, '3.00.3', '3.00.4.3'),
    notice: finding.warning('V-UPG-12', {
      en: 'A known DolphinDB bug affects upgrades from 2.00.16 or 2.00.17 to any version from 3.00.3 to 3.00.4.2',
      zh: '从 2.00.16 或 2.00.17 升级到 3.00.3 至 3.00.4.2 之间的任一版本，会受 DolphinDB 一个已知缺陷的影响',
      remedy: { en: 'Choose 3.00.4.3 or later.', zh: '请选择 3.00.4.3 或更高版本。' },
    }),
  },
  {
    when: (from, _to, set) => hasShutdownBug(from, false) && set?.ha === true && !set.lanCluster,
    notice: finding.warning('V-UPG-12', {
      en: `lanCluster is turned off in this cluster. In versions before ${shutdownBugFixedIn(false)}, this can prevent follower controllers from shutting down safely`,
      zh: `本集群未启用 lanCluster。在 ${shutdownBugFixedIn(false)} 之前的版本中，这可能导致 follower 控制节点无法安全关闭`,
      remedy: stays,
    }),
  },
  {
    when: (from, _to, set) => hasShutdownBug(from, true) && set?.ha === true && set.lanCluster,
    notice: finding.warning('V-UPG-12', {
      en: `If lanCluster is true, controllers may fail to exit in versions before ${shutdownBugFixedIn(true)}. stopController.sh then hangs`,
      zh: `${shutdownBugFixedIn(true)} 之前的版本在 lanCluster=true 时，控制节点可能无法退出，stopController.sh 会一直等待`,
      remedy: stays,
    }),
  },
  {
    when: (from, to, set) =>
      !shellIsOff(from) && shellIsOff(to) && !set?.names.includes('enableShellFunction'),
    notice: finding.info('V-UPG-12', {
      en: 'The new version disables DolphinDB’s shell() function by default, even for administrators',
      zh: '新版本默认禁用 shell 函数，管理员也不能调用',
      remedy: {
        en: 'If your scripts call shell(), set enableShellFunction=true.',
        zh: '如有脚本需要调用，请设置 enableShellFunction=true。',
      },
    }),
  },
  {
    when: (from, to, set) =>
      isOrcaOnByDefault(from) && hasArrived(to, ORCA_OFF) && !set?.names.includes('enableORCA'),
    notice: finding.info('V-UPG-12', {
      en: 'From version 3.00.5, DolphinDB’s Orca streaming platform is disabled by default, so stream graphs will not run',
      zh: '自 3.00.5 起默认关闭 Orca，流图将无法运行',
      remedy: {
        en: 'If the cluster uses stream graphs, set enableORCA=true.',
        zh: '如集群使用 Orca 流图，请设置 enableORCA=true。',
      },
    }),
  },
  {
    when: (from, to, set) =>
      !hasArrived(from, NEW_HA_STREAMING) &&
      hasArrived(to, NEW_HA_STREAMING) &&
      set?.names.includes('streamingRaftGroups') === true,
    notice: finding.warning('UPGRADE-HA-STREAMS', {
      en: 'The new version uses other topics and another default Raft log directory for HA streaming, and has no HA for engines. DolphinDB does not say whether the rows of HA stream tables and saved offsets carry over',
      zh: '新版本的流数据高可用改用了新的 topic 格式和默认 Raft 日志目录，且不再支持引擎高可用。DolphinDB 未说明高可用流表的数据和已保存的偏移量能否沿用',
      accept: 'read',
      remedy: {
        en: 'Stop the writers, let the subscribers catch up and note their offsets. After the upgrade, check the rows of the HA stream tables yourself.',
        zh: '请停止写入，等待订阅端处理完毕并记下偏移量。升级后请自行核对高可用流表的数据。',
      },
    }),
  },
];

/** Returns the settings of a cluster that the known hazards depend on. */
export function hazardSettings(spec: ClusterSpec): HazardSettings {
  const { controllerSettings, agentSettings, nodeSettings, nodes, ha } = spec;
  const own = nodes.flatMap(({ settings }) => Object.keys(settings ?? {}));
  return {
    ha,
    lanCluster: isLanCluster(spec),
    names: [
      ...new Set([
        ...Object.keys(controllerSettings),
        ...Object.keys(agentSettings),
        ...nodeSettings.map(({ name }) => name),
        ...own,
      ]),
    ],
  };
}

/** Warns about known bugs and changed defaults in the versions of an upgrade. */
export function hazardChecks({ from, to, settings }: UpgradeFacts): Finding[] {
  const met = HAZARDS.filter(({ when }) => when(from.version, to.version, settings));
  return met.flatMap(({ notice, question }) => (question ? [notice, question] : [notice]));
}
