import { capabilities } from '@/lib/dolphindb/capabilities';
import { hasArrived } from '@/lib/dolphindb/releases';
import type { Finding } from '@/lib/finding';
import { finding } from '@/lib/make-finding';
import { counted } from '@/lib/text';
import type { Case } from '../operation';
import { objectOf, type RestoreFacts, type Target } from './facts';
import type { RestoreInput } from './input';
import { isDrillDatabase, isStagingTable } from './names';
import { total } from './select';
import { notInPoint, sourceFindings } from './source-findings';

export type RestoreCase = Case<RestoreInput, RestoreFacts>;

/** Each partition is a server job of its own. */
const MAX_PARTITIONS = 2000;
const DATABASE_NAME = /^dfs:\/\/[\p{L}\p{N}_][\p{L}\p{N}_.-]*(\/[\p{L}\p{N}_][\p{L}\p{N}_.-]*)*$/u;
const TABLE_NAME = /^\p{L}[\p{L}\p{N}_]*$/u;

function inputProblem({ input, facts }: RestoreCase): Finding | undefined {
  const { database, table, partitions, newDatabase, newTable } = input;
  if (((table || newDatabase) && !database) || ((partitions || newTable) && !table))
    return finding.error('RESTORE-SELECTION', {
      en: 'Your selection is incomplete. Select a database before you select a table or enter a new database name. Select a table before you select partitions or enter a new table name.',
      zh: '选择表或重命名数据库前，请先选择数据库；选择分区或重命名表前，请先选择表。',
    });
  if (newDatabase && (!DATABASE_NAME.test(newDatabase) || isDrillDatabase(newDatabase)))
    return finding.error('RESTORE-DATABASE-NAME', {
      en: 'The database name must start with dfs://, followed by letters, digits or underscores. An example is dfs://trades_copy.',
      zh: '数据库名必须以 dfs:// 开头，其后为字母、数字或下划线，例如 dfs://trades_copy。',
    });
  if (newTable && (!TABLE_NAME.test(newTable) || isStagingTable(newTable)))
    return finding.error('RESTORE-TABLE-NAME', {
      en: 'The table name must start with a letter, and can contain only letters, digits and underscores.',
      zh: '表名必须以字母开头，且只能包含字母、数字和下划线。',
    });
  if (table && facts.targets.length === 0) return notInPoint(`${database}/${table}`);
  if (facts.targets.length === 0 && !input.includeSettings)
    return finding.error('RESTORE-NOTHING', {
      en: 'There are no tables to restore.',
      zh: '没有可恢复的表。',
    });
  return undefined;
}

function partitionProblem({ facts }: RestoreCase, { table, to, exists }: Target): Finding | undefined {
  const wholeTable = {
    en: 'Restore the whole table instead of single partitions. To keep the current table as well, restore under a new name.',
    zh: '请改为恢复整张表；如需保留现有的表，可使用新表名。',
  };
  const refuse = (en: string, zh: string) =>
    finding.error('RESTORE-PARTITIONS', { en, zh, remedy: wholeTable });
  const columns = (all: { name: string; type: string }[] = []) =>
    all.map((c) => `${c.name} ${c.type}`).join();
  const name = objectOf(to);
  if (table.partitionedBy.length === 0)
    return refuse(
      `${table.name} is a dimension table and has no partitions.`,
      `${table.name} 是维度表，没有分区。`,
    );
  if (facts.unknown.length > 0) {
    const saved = facts.manifest.databases.find(({ path }) => path === facts.part.database);
    const some = saved?.tables.find((each) => each.name === table.name)?.partitions.slice(0, 3) ?? [];
    const examples = some.map(({ path }) => path.slice(1)).join(', ');
    return finding.error('RESTORE-NO-PARTITION', {
      en: `No partition in this restore point matches ${facts.unknown.slice(0, 10).join(', ')}.`,
      zh: `该恢复点中没有与 ${facts.unknown.slice(0, 10).join('、')} 匹配的分区。`,
      remedy: {
        en: `Enter partition names in the same form as these examples: ${examples}`,
        zh: `请参照以下格式填写分区：${examples}`,
      },
    });
  }
  if (table.partitions.length > MAX_PARTITIONS)
    return refuse(
      `You selected ${table.partitions.length} partitions. The limit is ${MAX_PARTITIONS}.`,
      `已选择 ${table.partitions.length} 个分区，上限为 ${MAX_PARTITIONS} 个。`,
    );
  if (!exists)
    return refuse(
      `Partitions can only be restored into an existing table, and ${name} does not exist.`,
      `分区只能恢复到已有的表中，而 ${name} 不存在。`,
    );
  if (columns(facts.liveColumns) !== columns(table.columns))
    return refuse(
      `The columns of ${name} differ from those in the backup.`,
      `${name} 的列与备份中的列不一致。`,
    );
  return undefined;
}

function schemeProblem({ schemes }: RestoreFacts, { table, to }: Target): Finding | undefined {
  const live = schemes[to.database];
  const levels = table.partitionedBy.map(({ scheme }) => scheme);
  if (!live || (live.engine === table.engine && (levels.length === 0 || `${live.levels}` === `${levels}`)))
    return undefined;
  return finding.error('RESTORE-SCHEME', {
    en: `${to.database} has a different storage engine or partition scheme from the backup.`,
    zh: `${to.database} 的存储引擎或分区方案与备份不一致。`,
    seen: `${live.engine} ${live.levels.join('+')} ≠ ${table.engine} ${levels.join('+')}`,
    remedy: { en: 'Restore into a new database.', zh: '请恢复到新的数据库。' },
  });
}

function replacementFinding({ input, facts }: RestoreCase): Finding | undefined {
  const count = facts.targets.filter(({ exists }) => exists).length;
  const partitions = facts.part.partitions?.length;
  if (count === 0) return undefined;
  const what = partitions
    ? { en: `${counted(partitions, 'partition')} of a live table`, zh: `在用表的 ${partitions} 个分区` }
    : { en: counted(count, 'live table'), zh: ` ${count} 张在用的表` };
  const fate = input.discardReplaced
    ? { en: 'Rows written since the backup will be lost permanently.', zh: '备份之后写入的数据将永久丢失。' }
    : {
        en: 'Before the restore replaces your current data, Deck saves that data as a separate table. You can find that table’s name in the log of the restore run.',
        zh: '现有数据将保留为单独的表，表名见任务日志。',
      };
  return finding.warning('RESTORE-REPLACES', {
    en: `This replaces ${what.en}. ${fate.en}`,
    zh: `此操作将替换${what.zh}。${fate.zh}`,
    accept: 'word',
    remedy: partitions
      ? {
          en: 'Stop clients that write to these partitions first. DolphinDB does not lock them during a restore.',
          zh: '请先停止向这些分区写入的客户端。恢复期间 DolphinDB 不会锁定分区。',
        }
      : {
          en: 'Clients must call loadTable again after the restore. Restart any stream subscriptions that write to the restored tables.',
          zh: '恢复后客户端须重新调用 loadTable，向这些表写入的订阅也需要重新启动。',
        },
  });
}

function settingsFinding({ input, facts }: RestoreCase): Finding | undefined {
  if (!input.includeSettings) return undefined;
  if (!facts.manifest.settingsFile || !hasArrived(facts.serverVersion, capabilities.restoreSettings.since))
    return finding.error('RESTORE-NO-SETTINGS', {
      en: 'Deck cannot restore users and permissions: either this restore point does not contain them, or DolphinDB is too old. Restoring them needs at least version 2.00.12.2 (for 2.x) or 3.00.0.2 (for 3.x).',
      zh: '无法恢复用户和权限：该恢复点不包含这些内容，或 DolphinDB 版本过低（2.x 至少需要 2.00.12.2，3.x 至少需要 3.00.0.2）。',
    });
  return finding.info('RESTORE-SETTINGS', {
    en: 'Deck recreates each user that is in the backup but not in the cluster, including users deleted after the backup. These users get the permissions and passwords saved in the backup. Existing users stay unchanged. Deck also adds any missing stored functions (function views).',
    zh: 'Deck 将重建备份中有而集群中没有的用户（包括备份后被删除的用户），其权限和密码与备份时相同。已有用户保持不变。缺少的函数视图也会一并添加。',
  });
}

const damaged = finding.warning('RESTORE-FROM-DAMAGED', {
  en: 'Some files of this restore point are damaged. If the data that you selected depends on a damaged file, the restore stops before it changes any table.',
  zh: '该恢复点有部分文件已损坏。若所选数据用到这些文件，恢复会在改动任何表之前停止。',
  accept: 'read',
});

function leftoverFinding({ leftovers }: RestoreFacts): Finding | undefined {
  if (leftovers.length === 0) return undefined;
  return finding.info('RESTORE-LEFTOVERS', {
    en: `Before this restore starts, Deck will drop ${counted(leftovers.length, 'temporary table')} left by an earlier restore that did not finish.`,
    zh: `此前未完成的恢复遗留了 ${leftovers.length} 张临时表，Deck 将先删除这些表。`,
    seen: leftovers.slice(0, 20).map(objectOf).join('\n'),
  });
}

export const sizeOf = ({ targets }: RestoreFacts): number =>
  targets.reduce((sum, { table }) => sum + total(table.partitions, 'bytes'), 0);

export function restoreFindings(it: RestoreCase): Finding[] {
  const { cluster, input, facts } = it;
  const [first] = facts.targets;
  // Partitions are stored in the temporary table, in the kept table and in the live one.
  const general = sourceFindings(cluster, input, facts, sizeOf(facts) * (input.partitions ? 2 : 1));
  if (general.some(({ rule }) => rule === 'RESTORE-NOT-IN-POINT')) return general;
  const problem =
    inputProblem(it) ??
    (input.partitions && first ? partitionProblem(it, first) : undefined) ??
    facts.targets.map((target) => schemeProblem(facts, target)).find(Boolean);
  if (problem) return [problem];
  return [
    ...general,
    facts.isDamaged ? damaged : undefined,
    replacementFinding(it),
    settingsFinding(it),
    leftoverFinding(facts),
  ].filter((each) => each !== undefined);
}
