import { grouped } from '@/lib/core/format/exact';
import { counted, type Text } from '@/lib/core/text';

/** Leaves the rows out unless those of every table are known. */
export function tablesText(tables: { rows?: number | undefined }[]): Text {
  const count = { en: counted(tables.length, 'table'), zh: `${tables.length} 张表` };
  if (tables.some(({ rows }) => rows === undefined)) return count;
  const sum = tables.reduce((all, { rows = 0 }) => all + rows, 0);
  return {
    en: `${grouped(sum)} ${sum === 1 ? 'row' : 'rows'} in ${count.en}`,
    zh: `${count.zh}，共 ${grouped(sum)} 行`,
  };
}

/** For the help of an operation that takes a restore point. */
export const POINT_NOTE =
  '`pointId` is an id from `deck backups list` or `/clusters/{clusterId}/restore-points`.';
