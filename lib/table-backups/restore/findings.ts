import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { isDrillDatabase, isStagingTable } from '@/lib/core/names/restore-names';
import { counted } from '@/lib/core/text';
import type { Case } from '@/lib/operations/operation';
import { capabilities } from '@/lib/protocols/dolphindb/capabilities';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { whyUnverified } from '@/lib/table-backups/restore-points/evidence';
import { defectFindings, dropFindings } from './defect-findings';
import { objectOf, type RestoreFacts, type TableToRestore } from './facts';
import { replicated } from './guard';
import { MAX_PARTITIONS, type RestoreInput } from './input';
import { addedFinding, livePartitions, livePartitionWords, onlyAdds } from './live-partitions';
import { lostChunkFindings } from './lost-chunks';
import { ownRightsFindings } from './own-rights';
import { replacedData } from './replaced-data';
import { rightsFindings } from './rights';
import { schemeFinding } from './scheme-findings';
import { loadOf, total } from './select';
import { directoryFor } from './source';
import { notInPoint, sourceFindings } from './source-findings';
import { surroundingFindings } from './surroundings/review';

export type RestoreCase = Omit<Case<RestoreInput, RestoreFacts>, 'state'>;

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
  if (
    input.discardReplaced &&
    facts.targets.some(({ exists }) => exists) &&
    whyUnverified(facts.manifest.databases)
  )
    return finding.error('RESTORE-FROM-UNVERIFIED', {
      en: 'This restore point is not verified, so Deck does not delete the data that it replaces.',
      zh: '该恢复点未经校验，因此 Deck 不会删除被它替换的数据。',
      remedy: {
        en: 'Keep the replaced data, and drop it after you have checked the restored rows.',
        zh: '请保留被替换的数据，核对恢复的数据之后再将其删除。',
      },
    });
  if (facts.targets.length === 0 && !input.includeSettings)
    return finding.error('RESTORE-NOTHING', {
      en: 'There are no tables to restore.',
      zh: '没有可恢复的表。',
    });
  return undefined;
}

function partitionProblem(
  { facts }: RestoreCase,
  { table, to, exists }: TableToRestore,
): Finding | undefined {
  const wholeTable = {
    en: 'Restore the whole table under a new name, and copy the rows that you need. Restoring it under its own name would replace its newer rows.',
    zh: '请以新表名恢复整张表，再复制所需的行。若按原表名恢复，表中较新的数据会被替换。',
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
  const pattern = table.partitions.find(({ path }) => /[%?]/.test(path))?.path;
  if (pattern)
    return refuse(
      `DolphinDB reads % and ? in the name of the partition ${pattern} as wildcards, so it could overwrite other partitions.`,
      `DolphinDB 会把分区名 ${pattern} 中的 % 和 ? 当作通配符，可能覆盖其他分区。`,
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

/** Returns at most one finding for each target database that exists. */
function databaseFindings({ targets, databases, manifest }: RestoreFacts): Finding[] {
  return Object.entries(databases).flatMap(([path, live]) => {
    if (live.replicated) return replicated(path);
    const found = targets.flatMap(({ from, table, to }) => {
      const saved = manifest.databases.find((each) => each.path === from)?.scheme;
      return (to.database === path && schemeFinding(path, live, table, saved)) || [];
    });
    return found.find(forbids) ?? found[0] ?? [];
  });
}

function replacementFinding({ input, facts }: RestoreCase): Finding | undefined {
  const count = facts.targets.filter(({ exists }) => exists).length;
  const partitions = facts.part.partitions?.length;
  if (count === 0) return undefined;
  if (onlyAdds(facts)) return addedFinding(facts);
  const what = livePartitionWords(facts) ?? { en: counted(count, 'live table'), zh: ` ${count} 张在用的表` };
  const fate = input.discardReplaced
    ? {
        en: 'Rows written since the backup will be lost permanently. If a client writes after the restore has started, Deck keeps the affected data in a separate table.',
        zh: '备份之后写入的数据将永久丢失。若恢复开始后仍有客户端写入，Deck 会将受影响的数据保留为单独的表。',
      }
    : {
        en: 'Before the restore replaces your current data, Deck saves that data as a separate table. Backups → Restore points lists these tables.',
        zh: '现有数据将保留为单独的表，这些表列在“备份 → 恢复点”页。',
      };
  return finding.warning('RESTORE-REPLACES', {
    en: `This replaces ${what.en}. ${fate.en}`,
    zh: `此操作将替换${what.zh}。${fate.zh}`,
    seen:
      facts.targets
        .flatMap(({ exists, to }) =>
          exists ? [objectOf(to), ...(livePartitions(facts) ?? [])].join(' ') : [],
        )
        .slice(0, 20)
        .join(', ') + (count > 20 ? ', …' : ''),
    accept: 'word',
    ...replacedData(facts, input.discardReplaced),
    remedy: partitions
      ? {
          en: 'Keep clients from writing to this table until the restore has ended. Deck halts the restore if it sees a write.',
          zh: '恢复结束之前，请勿让客户端向该表写入。Deck 发现写入时会中止恢复。',
        }
      : {
          en: 'During the switch, writes can fail with “The table does not exist” and must be retried. Clients must call loadTable again after the restore. Restart any stream subscriptions that write to the restored tables.',
          zh: '切换期间写入可能因“表不存在”而失败，需要重试。恢复后客户端须重新调用 loadTable，向这些表写入的订阅也需要重新启动。',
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
    en: 'Deck recreates each user that is in the backup but not in the cluster, including users deleted after the backup. These users get the permissions and passwords saved in the backup. What was withdrawn through Deck stays withdrawn. Existing users stay unchanged. Deck also adds any missing stored functions (function views).',
    zh: 'Deck 将重建备份中有而集群中没有的用户（包括备份后被删除的用户），其权限和密码与备份时相同。通过 Deck 收回的访问权限不会恢复。已有用户保持不变。缺少的函数视图也会一并添加。',
  });
}

const damaged = (databases: string[] = []): Finding =>
  finding.warning('RESTORE-FROM-DAMAGED', {
    en: 'Some files of this restore point are damaged. If the data that you selected depends on a damaged file, the restore stops before it changes any table.',
    zh: '该恢复点有部分文件已损坏。若所选数据用到这些文件，恢复会在改动任何表之前停止。',
    accept: 'read',
    seen: databases.slice(0, 20).join('\n'),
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

/** A partition restore also backs up the live partitions into the workspace. */
const copyBytesOf = (facts: RestoreFacts): number => sizeOf(facts) + liveBytesOf(facts);

/** Estimates the selected live partitions from their rows. */
function liveBytesOf(facts: RestoreFacts): number {
  const [first] = facts.targets;
  if (!facts.part.partitions || !first) return 0;
  return Math.ceil(
    (sizeOf(facts) * (first.liveRows ?? 0)) / Math.max(1, total(first.table.partitions, 'rows')),
  );
}

export const directoryOf = (facts: RestoreFacts): string => directoryFor(facts, copyBytesOf(facts)).path;

function serverFindings({ input, facts }: RestoreCase): Finding[] {
  const { targets, databases, serverVersion, part } = facts;
  const dropsLive =
    Boolean(input.discardReplaced) && !part.partitions && targets.some(({ exists }) => exists);
  const renamed = part.partitions
    ? []
    : targets.map(({ table }) => ({ isDimension: table.partitionedBy.length === 0 }));
  const uses = [...groupBy(targets, ({ to }) => to.database)].map(([database, all]) => ({
    database,
    owner: databases[database]?.owner,
    drops: dropsLive || Boolean(part.partitions),
    replaces: all.flatMap(({ to, exists }) => (exists ? to.name : [])),
  }));
  return [
    ...(dropsLive ? dropFindings(serverVersion) : []),
    ...defectFindings(serverVersion, renamed),
    ...ownRightsFindings(facts.account, uses),
  ];
}

export function restoreFindings(it: RestoreCase): Finding[] {
  const { cluster, input, facts } = it;
  const [first] = facts.targets;
  const load = loadOf(facts.targets.flatMap(({ table }) => table.partitions));
  // Partitions are stored in the temporary table and in the kept one, and they may make the live one grow.
  if (input.partitions) load.bytes += Math.max(load.bytes, liveBytesOf(facts));
  const isDestructive = facts.targets.some(({ exists }) => exists);
  const general = sourceFindings(cluster, input, facts, {
    load,
    copyBytes: copyBytesOf(facts),
    isDestructive,
  });
  if (general.some(({ rule }) => rule === 'RESTORE-NOT-IN-POINT')) return general;
  const databases = databaseFindings(facts);
  const problem =
    inputProblem(it) ??
    (input.partitions && first ? partitionProblem(it, first) : undefined) ??
    databases.find(forbids);
  if (problem) return [problem];
  return [
    ...general,
    ...databases,
    facts.isDamaged ? damaged(facts.damagedDatabases) : undefined,
    replacementFinding(it),
    ...lostChunkFindings(facts.lostChunks),
    ...serverFindings(it),
    ...rightsFindings(facts, input.includeGrants),
    settingsFinding(it),
    ...surroundingFindings(cluster.id, facts, Boolean(input.includeSettings)),
    leftoverFinding(facts),
  ].filter((each) => each !== undefined);
}
