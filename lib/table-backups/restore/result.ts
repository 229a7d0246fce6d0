import 'server-only';
import { stepsOf } from '@/lib/runs/find-steps';
import type { DescribeResult } from '@/lib/runs/result';
import { tablesText } from '@/lib/table-backups/restore-points/words';
import { keepPartitions, replacePartitions } from './partitions';
import { restoredRows } from './restored-tables';
import { swapTables } from './swap-tables';

const lenient = { skipInvalid: true };

export const describeRestore: DescribeResult = async ({ id, plan }) => {
  const swaps = stepsOf(plan, swapTables, lenient).flatMap(({ args }) =>
    args.tables.map((table) => ({ ...table, database: args.target })),
  );
  const parts = stepsOf(plan, replacePartitions, lenient).map(({ args }) => ({
    ...args.target,
    staging: args.staging,
  }));
  const tables = await Promise.all(
    [...swaps, ...parts].map(async ({ database, name, staging }) => ({
      database,
      name,
      rows: await restoredRows(id, { database, name: staging }),
    })),
  );
  if (tables.length === 0) return undefined;
  const { en, zh } = tablesText(tables);
  const hasReplaced =
    swaps.some(({ replaced }) => replaced) || stepsOf(plan, keepPartitions, lenient).length > 0;
  return {
    text: { en: `Deck restored ${en}.`, zh: `已恢复 ${zh}。` },
    advice: hasReplaced
      ? {
          en: 'Check the data. Any replaced data that Deck kept is listed below the restore points, where you can drop it.',
          zh: '请核对数据。被替换的数据如有保留，会列在恢复点下方，可在那里删除。',
        }
      : { en: 'Check the data before clients use it.', zh: '请在客户端使用之前核对数据。' },
    tables,
  };
};
