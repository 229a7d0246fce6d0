import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import { capabilities } from '@/lib/protocols/dolphindb/capabilities';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import type { ClusterState } from '@/lib/state/types';
import { estimate, neededBytes } from './estimate';
import type { BackupFacts, ServerFacts } from './facts';
import { some } from './names';
import { nodeSilent } from './node-silent';
import { tableFindings } from './table-findings';

/** Earlier releases could hang on NFS, or fail after a node was added. */
const RELIABLE = ['1.30.22.4', '2.00.10.4'];

/** Returns why users and permissions cannot be backed up, if they cannot. */
export function settingsObstacle(cluster: ResolvedCluster, { version }: ServerFacts): Text | undefined {
  if (!hasArrived(version, capabilities.backupSettings.since)) {
    return {
      en: `DolphinDB ${version} cannot back up users, permissions or stored functions (function views). The restore point will contain only the tables.`,
      zh: `DolphinDB ${version} 无法备份用户、权限和函数视图，恢复点将仅包含库表。`,
    };
  }
  if (!cluster.installations.some(({ controller, watchedOnly }) => controller && watchedOnly))
    return undefined;
  return {
    en: 'This backup will contain only the tables. To back up users and permissions too, Deck needs SSH access to every controller.',
    zh: '本次备份将仅包含库表。如需同时备份用户与权限，Deck 须能通过 SSH 登录所有控制节点所在的主机。',
  };
}

function versionFindings({ version }: ServerFacts): Finding[] {
  if (!hasArrived(version, capabilities.checkBackup.since)) {
    return [
      finding.error('TABLE-BACKUP-VERSION', {
        en: `Table backups need DolphinDB 2.00.8 or newer, or 1.30.20 in the 1.30 series. This cluster runs ${version}.`,
        zh: `库表备份需要 DolphinDB 2.00.8 或更高版本（1.30 系列需 1.30.20 及以上），该集群的版本为 ${version}。`,
      }),
    ];
  }
  const risky = finding.warning('TABLE-BACKUP-OLD-SERVER', {
    en: `Backups on DolphinDB ${version} have known faults. Upgrade to 2.00.10.4 or newer.`,
    zh: `DolphinDB ${version} 的备份功能存在已知缺陷，建议升级到 2.00.10.4 或更高版本。`,
  });
  return hasArrived(version, RELIABLE) ? [] : [risky];
}

function contentFindings({ databases, missing, unsupported, down }: ServerFacts): Finding[] {
  return [
    databases.length === 0 &&
      finding.error('TABLE-BACKUP-EMPTY', {
        en: 'Deck cannot find any tables to back up for this backup policy.',
        zh: '该策略未包含任何可备份的表。',
        remedy: {
          en: 'Edit the policy and select existing databases.',
          zh: '请编辑策略，选择现有的数据库。',
        },
      }),
    missing.length > 0 &&
      finding.warning('TABLE-BACKUP-MISSING', {
        en: `The policy selects databases or tables that no longer exist: ${some(missing)}. Earlier restore points still contain their data.`,
        zh: `策略所选的以下库表已不存在：${some(missing, '、')}。此前的恢复点仍保留它们。`,
      }),
    unsupported.length > 0 &&
      finding.warning('TABLE-BACKUP-GRANULARITY', {
        en: `The backup skips ${some(unsupported)}. DolphinDB cannot take a consistent backup of a database whose chunkGranularity setting is DATABASE.`,
        zh: `Deck 将跳过 ${some(unsupported, '、')}：DolphinDB 无法对 chunkGranularity 为 DATABASE 的数据库做一致性备份。`,
        remedy: {
          en: 'Copy the skipped tables into a new database whose chunkGranularity is TABLE. Or back them up yourself with DolphinDB’s SQL-based backup.',
          zh: '请将跳过的表复制到 chunkGranularity 为 TABLE 的新数据库，或自行使用 DolphinDB 基于 SQL 的备份方式备份这些表。',
        },
      }),
    down.length > 0 &&
      finding.warning('TABLE-BACKUP-NODES-DOWN', {
        en: `These data nodes are down: ${some(down)}. A database is left out if one of its partitions has no replica on a running node.`,
        zh: `以下数据节点已停止：${some(down, '、')}。若某个分区在运行中的节点上没有副本，备份将跳过其所在的数据库。`,
      }),
  ].filter((each) => each !== false);
}

function diskFindings(
  { policy, node, disk, previous, isCopiedAway }: BackupFacts,
  server: ServerFacts,
): Finding[] {
  if (!disk || !node) return [];
  const needed = neededBytes(estimate(server.databases, previous)) + disk.reserveBytes;
  const dir = policy.directory;
  const host = node.address;
  if (needed > disk.freeBytes) {
    return [
      finding.error('TABLE-BACKUP-SPACE', {
        en: `The backup needs ${formatBytes(needed)} in ${dir} on ${host}, but only ${formatBytes(disk.freeBytes)} is free.`,
        zh: `备份需要 ${host} 上 ${dir} 有 ${formatBytes(needed)} 可用空间，当前仅有 ${formatBytes(disk.freeBytes)}。`,
        remedy: {
          en: 'Free up space, delete old restore points, or choose another directory in the policy.',
          zh: '请释放空间、删除旧的恢复点，或在策略中改用其他目录。',
        },
      }),
    ];
  }
  const shared = finding.info('TABLE-BACKUP-SAME-DISK', {
    en: `${dir} is on the same disk as node ${node.alias}, so one disk failure can destroy both the node’s data and the backups. Use another disk or an off-site copy.`,
    zh: `${dir} 与节点 ${node.alias} 位于同一块磁盘，磁盘故障时节点数据和备份可能同时丢失。建议改用其他磁盘或配置异地副本。`,
  });
  return disk.holdsNode && !isCopiedAway ? [shared] : [];
}

/** Only a changed directory asks for consent. A scheduled backup has no one to give it, and so does not start. */
export function backupFindings(cluster: ResolvedCluster, facts: BackupFacts, state: ClusterState): Finding[] {
  const { policy, node, server } = facts;
  const alias = policy.nodeAlias;
  if (!node) {
    return [
      finding.error('TABLE-BACKUP-NO-NODE', {
        en: `The policy stores its backups on ${alias}, which is no longer a data node of this cluster.`,
        zh: `该策略的备份存放在 ${alias} 上，但它已不是本集群的数据节点。`,
        remedy: { en: 'Edit the policy and choose another data node.', zh: '请编辑策略，改选其他数据节点。' },
      }),
    ];
  }
  if (!server) return [nodeSilent(state, alias)];
  const obstacle = policy.includeSettings && settingsObstacle(cluster, server);
  return [
    ...versionFindings(server),
    ...contentFindings(server),
    ...tableFindings(server),
    ...(facts.disk?.findings ?? []),
    ...diskFindings(facts, server),
    ...(obstacle ? [finding.info('TABLE-BACKUP-NO-SETTINGS', obstacle)] : []),
  ];
}
