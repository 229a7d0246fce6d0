import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import type { ServerFacts } from './facts';
import { some } from './names';

/** Returns the warnings about single tables. None blocks the backup, because the other databases still need it. */
export function tableFindings({
  version,
  databases,
  tables,
  forbidden,
}: Pick<ServerFacts, 'version' | 'databases' | 'tables' | 'forbidden'>): Finding[] {
  const rows = new Map(
    databases.flatMap((each) => each.tables.map(({ table, rows }) => [`${each.path}/${table}`, rows])),
  );
  const where = (test: (table: ServerFacts['tables'][number]) => boolean) =>
    tables.filter(test).map(({ path }) => path);
  const broken = tables.filter(({ path, error }) => error && !forbidden.tables.includes(path));
  const unreadable = broken.map(({ path }) => path);
  const encrypted = where((table) => table.encrypted === true);
  const empty = hasArrived(version, ['3.00.2.5'])
    ? []
    : where(({ path, engine }) => engine === 'IOTDB' && !rows.get(path));
  return [
    forbidden.tables.length > 0 &&
      finding.warning('TABLE-BACKUP-PERMISSION', {
        en: `Deck’s DolphinDB account ${forbidden.account} has no permission to read these tables: ${some(forbidden.tables)}. If DolphinDB rejects their backup, their databases are left out.`,
        zh: `Deck 使用的 DolphinDB 账户 ${forbidden.account} 无权读取以下表：${some(forbidden.tables, '、')}。若 DolphinDB 拒绝备份这些表，其所在数据库将被跳过。`,
        remedy: {
          en: 'On the Data → Accounts page, grant TABLE_READ on all tables (*) to that account, and revoke any denial. Being an administrator is not enough.',
          zh: '请在“数据 → 账户”页授予该账户对所有表（*）的 TABLE_READ 权限，并撤销相关的禁止设置。仅有管理员身份是不够的。',
          targets: ['page accounts'],
        },
      }),
    unreadable.length > 0 &&
      finding.warning('TABLE-BACKUP-UNREADABLE', {
        en: `DolphinDB cannot open these tables: ${some(unreadable)}. If that persists, the backup leaves their databases out.`,
        zh: `DolphinDB 无法打开以下表：${some(unreadable, '、')}。若问题持续，备份将跳过其所在的数据库。`,
        seen: broken
          .slice(0, 5)
          .map(({ error }) => error)
          .join('\n'),
        remedy: {
          en: 'Open Replicas on the Data tab and repair the tables, or edit the policy to leave them out.',
          zh: '请在“数据”页的“副本”中修复这些表，或编辑策略将其排除。',
          targets: ['page replicas'],
        },
      }),
    encrypted.length > 0 &&
      finding.warning('TABLE-BACKUP-ENCRYPTED', {
        en: `These tables are encrypted at rest, but their backup files will not be: ${some(encrypted)}.`,
        zh: `以下表启用了静态加密，但其备份文件不会加密：${some(encrypted, '、')}。`,
        remedy: {
          en: 'Store the backups on an encrypted file system. Or leave the tables out of the policy, and back them up with the keyPath parameter of DolphinDB’s backup function.',
          zh: '请将备份存放在加密的文件系统上；或在策略中排除这些表，改用 DolphinDB 的 backup 函数并指定 keyPath 参数来备份。',
        },
      }),
    empty.length > 0 &&
      finding.warning('TABLE-BACKUP-EMPTY-IOTDB', {
        en: `DolphinDB ${version} cannot back up empty IOTDB tables, so the databases of these tables may be left out: ${some(empty)}.`,
        zh: `DolphinDB ${version} 无法备份空的 IOTDB 表，以下表所在的数据库可能被跳过：${some(empty, '、')}。`,
        remedy: {
          en: 'Upgrade to 3.00.2.5 or newer, or edit the policy to leave out the empty tables.',
          zh: '请升级到 3.00.2.5 或更高版本，或编辑策略排除这些空表。',
        },
      }),
  ].filter((each) => each !== false);
}
