import pMap from 'p-map';
import { consoleAccount } from '@/lib/clusters/console-account';
import type { NodeArgs } from '@/lib/clusters/node';
import { isDdbError } from '@/lib/dolphindb/errors';
import { type Tablet, tabletsOf } from '@/lib/dolphindb/table-restore';
import type { TableName } from '@/lib/dolphindb/tables';
import { AppError } from '@/lib/errors';
import { onNode } from '@/lib/installations/sessions/login-session';
import type { ManifestTable } from '@/lib/restore-points/manifest';

const CONNECT_MS = 15_000;
const NODES_AT_ONCE = 16;

/** Rows by partition path. */
export type PartitionRows = Map<string, number>;

export interface StoredRows {
  rows: PartitionRows;
  /** Data nodes that did not respond. */
  silent: string[];
}

/** Returns the rows of each partition as the data nodes report them. The newest replica counts. */
export async function storedRows(
  clusterId: string,
  nodes: NodeArgs[],
  table: TableName,
  levels: number,
): Promise<StoredRows> {
  const account = await consoleAccount(clusterId, nodes);
  const silent: string[] = [];
  const ask = (node: NodeArgs) =>
    onNode(node, account, CONNECT_MS, (session) => tabletsOf(session, table, levels)).catch(
      (error: unknown): Tablet[] => {
        if (!isDdbError(error, 'DDB-UNREACHABLE', 'DDB-TIMEOUT', 'DDB-CLOSED', 'DDB-NOT-READY')) throw error;
        silent.push(node.alias);
        return [];
      },
    );
  const tablets = (await pMap(nodes, ask, { concurrency: NODES_AT_ONCE })).flat();
  tablets.sort((a, b) => a.version - b.version || a.rows - b.rows);
  return { rows: new Map(tablets.map(({ partition, rows }) => [partition, rows])), silent };
}

/** A dimension table has one chunk, whose path depends on the table's name. */
export const expectedRows = ({ partitions, partitionedBy }: ManifestTable): PartitionRows =>
  new Map(partitions.map(({ path, rows }) => [partitionedBy.length > 0 ? path : '', rows]));

/** Returns a line for each partition whose rows differ. With `only`, other partitions are ignored. Nodes omit empty partitions. */
export function rowDifferences(expected: PartitionRows, found: PartitionRows, only?: string[]): string[] {
  const paths = only ?? [...new Set([...expected.keys(), ...found.keys()])];
  return paths.flatMap((path) => {
    const [want, have] = [expected.get(path) ?? 0, found.get(path) ?? 0];
    return want === have ? [] : [`${path || '/'}: expected ${want} rows, found ${have}`];
  });
}

export function rowsDiffer({ database, name }: TableName, differences: string[]): AppError {
  const more = differences.length > 10 ? [`… ${differences.length} in all`] : [];
  return new AppError('RESTORE-ROWS', {
    en: `The table ${database}/${name} does not have the expected number of rows.`,
    zh: `${database}/${name} 的行数与预期不一致。`,
    seen: [...differences.slice(0, 10), ...more].join('\n'),
    remedy: {
      en: 'Stop clients that write to this table, then resume the run. If the run fails again, use another restore point.',
      zh: '请停止向该表写入的客户端，然后继续执行该任务。若再次失败，请改用其他恢复点。',
    },
  });
}

/** Throws RESTORE-ROWS, or RESTORE-NODE-SILENT if a node that is down may hold what is missing. */
export function requireRows(
  table: TableName,
  expected: PartitionRows,
  found: StoredRows,
  only?: string[],
): void {
  const differences = rowDifferences(expected, found.rows, only);
  if (differences.length === 0) return;
  if (found.silent.length === 0) throw rowsDiffer(table, differences);
  throw new AppError('RESTORE-NODE-SILENT', {
    en: `Deck cannot verify the restored rows because ${found.silent.join(', ')} did not respond.`,
    zh: `${found.silent.join('、')} 无响应，Deck 无法校验恢复的数据。`,
    remedy: { en: 'Start the node, then resume the run.', zh: '请启动该节点，然后继续执行该任务。' },
  });
}
