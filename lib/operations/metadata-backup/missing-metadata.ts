import { kindWords } from '@/lib/cluster/backup-files/kinds';
import type { Remote } from '@/lib/cluster/backup-files/list-links';
import type { BackupItem } from '@/lib/cluster/backup-files/manifest';
import { AppError } from '@/lib/core/errors/errors';
import type { Remedy } from '@/lib/core/text';
import { look } from './search-host';

export const nameDirectory: Remedy = {
  en: 'Check that the node’s disks are mounted. If they are, an administrator can name the directory under “Schedule and location” on the Backups → Metadata page. Then start the operation again.',
  zh: '请确认节点的磁盘均已挂载。若已挂载，管理员可在“备份 → 元数据”页的“定时与位置”中指定该目录，然后重新发起操作。',
  targets: ['POST /clusters/{clusterId}/backup-schedule metadataDirs'],
};

/** The error for parts that a node must have, and that are not at these paths. */
export function noMetadata(host: string, missing: BackupItem[]): AppError {
  const parts = missing.map(({ kind, alias }) => ({ ...kindWords[kind], alias }));
  return new AppError('BACKUP-NO-METADATA', {
    en: `On ${host}, Deck cannot find ${parts.map(({ en, alias }) => `the ${en} of ${alias}`).join(' or ')}. A backup without this metadata could not restore the databases.`,
    zh: `Deck 在 ${host} 上找不到以下元数据：${parts.map(({ zh, alias }) => `${alias}（${zh}）`).join('、')}。缺少这些内容的备份无法恢复数据库。`,
    seen: missing.map(({ alias, kind, path }) => `${alias} ${kind}: ${path}`).join('\n'),
    remedy: nameDirectory,
  });
}

/** Returns an error if a required part has no files. */
export async function missingMetadata(remote: Remote, items: BackupItem[]): Promise<AppError | undefined> {
  const required = items.filter((item) => item.required);
  const missing = (await look(remote, required)).flatMap(({ part, filled }) => (filled ? [] : part));
  return missing.length > 0 ? noMetadata(remote.conn.address, missing) : undefined;
}

/** A restore would put such a directory aside, with the rows written since. */
export const tableData = (alias: string, dir: string): AppError =>
  new AppError('BACKUP-METADATA-WRONG', {
    en: `${dir} was named as a metadata directory of ${alias}, but it holds table data.`,
    zh: `${dir} 被指定为 ${alias} 的元数据目录，但其中存放的是表数据。`,
    remedy: {
      en: 'An administrator must correct the directory under “Schedule and location” on the Backups → Metadata page.',
      zh: '请管理员在“备份 → 元数据”页的“定时与位置”中更正该目录。',
      targets: ['POST /clusters/{clusterId}/backup-schedule metadataDirs'],
    },
  });
