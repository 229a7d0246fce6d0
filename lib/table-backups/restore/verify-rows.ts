import { AppError, refusalOf } from '@/lib/core/errors/errors';
import { unseenNodeFindings } from '@/lib/operations/replicas/health/unseen-nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { keepsEveryRow } from '@/lib/protocols/dolphindb/table-restore';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import type { ManifestTable } from '@/lib/table-backups/restore-points/manifest';
import { type PartitionState, partitionIn, type TableState } from './table-state';

/** Rows by partition path. */
export type PartitionRows = Map<string, number>;

/** `at-most` is for engines that drop duplicates and deleted rows when they merge files. */
export type RowRule = 'exact' | 'at-most';

export const rowRuleOf = async (session: DdbSession, table: TableName): Promise<RowRule> =>
  (await keepsEveryRow(session, table)) ? 'exact' : 'at-most';

/** A dimension table has one chunk, whose path depends on the table's name. */
export function expectedRows({ partitions, partitionedBy }: ManifestTable): PartitionRows {
  const expected: PartitionRows = new Map();
  for (const { path, rows } of partitions) {
    const key = partitionedBy.length > 0 ? path : '';
    expected.set(key, (expected.get(key) ?? 0) + rows);
  }
  return expected;
}

/** Under either rule, a partition that had rows must exist. */
export const rowsFit = (rule: RowRule, expected: number, { rows, hasReplica }: PartitionState): boolean =>
  rows === expected || (rule === 'at-most' && rows < expected && hasReplica);

/** Returns a line for each partition whose rows differ. With `only`, other partitions are ignored. */
export function rowDifferences(
  rule: RowRule,
  expected: PartitionRows,
  found: TableState,
  only?: string[],
): string[] {
  const paths = only ?? [...new Set([...expected.keys(), ...found.partitions.keys()])];
  return paths.flatMap((path) => {
    const want = expected.get(path) ?? 0;
    const have = partitionIn(found, path);
    return rowsFit(rule, want, have) ? [] : [`${path || '/'}: expected ${want} rows, found ${have.rows}`];
  });
}

export function rowsDiffer({ database, name }: TableName, differences: string[]): AppError {
  const more = differences.length > 10 ? [`… ${differences.length} in all`] : [];
  return new AppError('RESTORE-ROWS', {
    en: `The table ${database}/${name} does not have the expected number of rows.`,
    zh: `${database}/${name} 的行数与预期不一致。`,
    seen: [...differences.slice(0, 10), ...more].join('\n'),
    remedy: {
      en: 'Resume the run, and Deck fills this temporary table again. If the run fails again, use another restore point.',
      zh: '请继续执行该任务，Deck 会重新生成这张临时表。若再次失败，请改用其他恢复点。',
    },
  });
}

/** Throws RESTORE-ROWS, or RESTORE-NODE-SILENT or DATA-NODE-UNKNOWN if a node that Deck cannot see may hold what is missing. */
export function requireRows(
  table: TableName,
  rule: RowRule,
  expected: PartitionRows,
  found: TableState,
  only?: string[],
): void {
  const differences = rowDifferences(rule, expected, found, only);
  const { unknown, silent } = found.unseen;
  if (differences.length === 0) return;
  if (unknown.length > 0) throw refusalOf(unseenNodeFindings(found.unseen));
  if (silent.length === 0) throw rowsDiffer(table, differences);
  throw new AppError('RESTORE-NODE-SILENT', {
    en: `Deck cannot verify the restored rows because ${silent.join(', ')} did not respond.`,
    zh: `${silent.join('、')} 无响应，Deck 无法校验恢复的数据。`,
    remedy: { en: 'Start the node, then resume the run.', zh: '请启动该节点，然后继续执行该任务。' },
  });
}
