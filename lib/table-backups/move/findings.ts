import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { predates } from '@/lib/core/lint/version';
import { capabilities } from '@/lib/protocols/dolphindb/capabilities';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { formatArgument, settingsFormatOf } from '@/lib/protocols/dolphindb/settings-format';
import { some } from '../backup/names';

const ifAny = (names: string[], found: Finding): Finding[] => (names.length > 0 ? [found] : []);

export const carriesAccounts = (source: string, target: string): boolean =>
  hasArrived(source, capabilities.backupSettings.since) &&
  hasArrived(target, capabilities.restoreSettings.since);

export function versionFindings(source: string, target: string, hasAccounts = true): Finding[] {
  if (predates(target, source))
    return [
      finding.error('SERVER-MOVE-VERSION', {
        en: `The cluster runs DolphinDB ${target}, which is older than the server’s ${source}.`,
        zh: `目标集群的 DolphinDB 版本 ${target} 早于单节点的 ${source}。`,
        remedy: { en: 'Upgrade the cluster first.', zh: '请先升级目标集群。' },
      }),
    ];
  if (!hasAccounts || !carriesAccounts(source, target))
    return [
      finding.warning('SERVER-MOVE-NO-ACCOUNTS', {
        en: 'Only the tables will move. Users, groups and function views will not.',
        zh: '只会迁移表，不会迁移用户、组和函数视图。',
        accept: 'read',
        remedy: {
          en: 'To move them too, upgrade both sides to at least 2.00.12.2 (2.x) or 3.00.0.2 (3.x), and back up with the accounts included in the policy. Otherwise, create them on the cluster yourself.',
          zh: '如需一并迁移，请先将两端升级到 2.00.12.2（2.x）或 3.00.0.2（3.x）及以上，并在备份策略包含账户的情况下备份；否则请在集群中自行创建。',
        },
      }),
    ];
  const format = settingsFormatOf(source);
  if (!format || format === settingsFormatOf(target) || formatArgument(source, target)) return [];
  return [
    finding.warning('SERVER-MOVE-ACCOUNT-FORMAT', {
      en: `DolphinDB ${target} may reject accounts that were saved by ${source}. The restore would then fail after it has restored the tables.`,
      zh: `DolphinDB ${target} 可能无法读取 ${source} 备份的账户，届时任务会在恢复完表之后失败。`,
      accept: 'read',
      remedy: {
        en: 'Move into a cluster of the server’s version, and upgrade that cluster afterwards.',
        zh: '建议先迁移到与单节点版本相同的集群，再升级该集群。',
      },
    }),
  ];
}

/** With `skip`, a write to a missing VALUE partition is dropped without an error. */
export function partitionPolicyFindings(source: string, target: string): Finding[] {
  if (source !== 'add' || target === 'add') return [];
  return [
    finding.warning('SERVER-MOVE-PARTITIONS', {
      en: 'The server adds missing VALUE partitions, but the cluster does not. After the move, rows for new dates would be dropped or rejected.',
      zh: '单节点会自动新增 VALUE 分区，而目标集群不会。迁移后，新日期的数据将被丢弃或拒绝写入。',
      accept: 'read',
      remedy: {
        en: 'Set newValuePartitionPolicy=add in the cluster’s cluster.cfg, and restart its nodes.',
        zh: '请在目标集群的 cluster.cfg 中设置 newValuePartitionPolicy=add 并重启节点。',
      },
    }),
  ];
}

export const accountClashes = (names: string[]): Finding[] =>
  ifAny(
    names,
    finding.warning('SERVER-MOVE-ACCOUNTS-EXIST', {
      en: `The cluster already has these users or groups: ${some(names)}. They keep their passwords and permissions there. They also get the old server’s permissions on the tables and databases that the move creates.`,
      zh: `目标集群已有同名用户或组：${some(names)}。它们保留在集群中的密码和权限，并会获得原单节点上对本次新建库表的权限。`,
      accept: 'read',
      covers: names,
      remedy: {
        en: 'Check that each name means the same person on both sides. To get the old server’s password, delete the user on the cluster before the restore.',
        zh: '请确认同名账户属于同一使用者。如需沿用原单节点的密码，请在恢复前从集群中删除该用户。',
      },
    }),
  );

export const tableClashes = (names: string[]): Finding[] =>
  ifAny(
    names,
    finding.warning('SERVER-MOVE-TABLES-EXIST', {
      en: `The cluster already has these tables: ${some(names)}. The restore will replace them, and keep their current rows in separate tables.`,
      zh: `目标集群已有同名表：${some(names)}。恢复时会替换这些表，并将其现有数据另存为单独的表。`,
      remedy: {
        en: 'This is expected if you are repeating the move, and no client writes to the cluster yet. Otherwise, rename these tables or choose another cluster.',
        zh: '重复迁移且客户端尚未向集群写入时属正常情况；否则请重命名这些表或改选其他集群。',
      },
    }),
  );

export const targetWrites = (names: string[]): Finding[] =>
  ifAny(
    names,
    finding.warning('SERVER-MOVE-TARGET-WRITTEN', {
      en: `These tables have changed on the cluster since the last restore: ${some(names)}. This restore replaces them, so those changes will be only in the tables that it keeps as …_before_….`,
      zh: `上次恢复之后，目标集群上的以下表发生了变化：${some(names)}。本次恢复会替换这些表，这些变化将只保留在另存的 …_before_… 表中。`,
      accept: 'read',
      covers: names,
      remedy: {
        en: 'If clients already use the cluster, do not restore again: copy the old server’s missing rows yourself. Continue only if the changes were tests.',
        zh: '若客户端已在使用目标集群，请勿再次恢复，而应自行从原单节点补齐缺少的数据。仅当这些变化只是测试时才继续。',
      },
    }),
  );

/** It always asks, because a writer may only be pausing. */
export const writerFindings = (written: string[]): Finding[] => [
  ...ifAny(
    written,
    finding.warning('SERVER-MOVE-WRITING', {
      en: `These tables were written during this check: ${some(written)}.`,
      zh: `检查期间以下表仍有写入：${some(written)}。`,
      remedy: {
        en: 'Stop their writers, unless this is a trial move.',
        zh: '如果不是试迁移，请先停止写入。',
      },
    }),
  ),
  finding.warning('SERVER-MOVE-WRITERS', {
    en: 'Rows written after the backup do not reach the cluster. Deck does not stop writers.',
    zh: '备份之后写入的数据不会进入集群。Deck 不会停止写入。',
    accept: 'read',
    routine: true,
    remedy: {
      en: 'Before the final move, stop the clients, scheduled jobs and subscriptions that write to this server.',
      zh: '正式迁移前，请停止向该单节点写入的客户端、定时作业和订阅。',
    },
  }),
];

/** `written` is absent if the old server could not be read. */
export function staleFindings(written: string[] | undefined): Finding[] {
  if (!written)
    return [
      finding.warning('SERVER-MOVE-UNCHECKED', {
        en: 'Deck cannot read the old server. It has not checked for writes since the backup, or for account names that both sides use.',
        zh: '无法读取原单节点，因此未检查备份后是否有写入，也未检查两端是否有同名账户。',
        accept: 'read',
        remedy: {
          en: 'Start the old server. The comparison needs it too.',
          zh: '请启动原单节点，之后的比对也需要它。',
        },
      }),
    ];
  return ifAny(
    written,
    finding.warning('SERVER-MOVE-STALE', {
      en: `These tables have changed on the old server since the backup started: ${some(written)}.`,
      zh: `备份开始后，原单节点上的以下表发生了变化：${some(written)}。`,
      accept: 'read',
      covers: written,
      remedy: {
        en: 'Stop the writers and back up again, unless this is a trial move.',
        zh: '如果不是试迁移，请停止写入后重新备份。',
      },
    }),
  );
}

export const partialPolicy = (name: string): Finding =>
  finding.error('SERVER-MOVE-POLICY', {
    en: `The backup policy ${name} no longer covers all databases.`,
    zh: `备份策略 ${name} 已不再包含全部数据库。`,
    remedy: {
      en: 'Edit the policy on the Backups tab, and select everything.',
      zh: '请在“备份”页编辑该策略并选择全部内容。',
      targets: ['page metadata-backups', 'page backup-policies'],
    },
  });

export const leftOutFindings = (names: string[]): Finding[] =>
  ifAny(
    names,
    finding.warning('SERVER-MOVE-LEFT-OUT', {
      en: `These tables are not in the backup, so they will not move: ${some(names)}.`,
      zh: `以下表不在备份中，不会被迁移：${some(names)}。`,
      accept: 'read',
      covers: names,
      remedy: {
        en: 'The backup’s review and log show why. Fix the cause and back up again, or copy these tables yourself.',
        zh: '原因见备份的检查结果和日志。请排除原因后重新备份，或自行复制这些表。',
      },
    }),
  );
