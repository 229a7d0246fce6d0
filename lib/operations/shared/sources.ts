import 'server-only';
import { stat } from 'node:fs/promises';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { dataRecords } from '@/lib/cluster/records/node-data';
import { setSources } from '@/lib/cluster/records/sources';
import { AppError } from '@/lib/core/errors/errors';
import { uploadedFile } from '@/lib/inventory/packages/receive';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { setupRecords } from '@/lib/operations/scaling/record';
import { setSetupStore } from '@/lib/operations/scaling/setup-store';
import { db } from '@/lib/platform/db/client';

async function packageFile(packageId: string) {
  const found = await db().package.findUnique({ where: { id: packageId } });
  const path = found?.sha256 ? await uploadedFile(found.sha256) : undefined;
  const info = path ? await stat(path).catch(() => undefined) : undefined;
  if (!path || !info || !found?.sha256) {
    throw new AppError('PACKAGE-GONE', {
      en: 'The package file is no longer in Deck’s data directory.',
      zh: 'Deck 数据目录中已找不到该安装包文件。',
    });
  }
  return { path, sizeBytes: info.size, sha256: found.sha256 };
}

/** Returns the bytes of a stored licence; throws NOT-FOUND. */
export async function licenceContent(licenceId: string): Promise<Buffer> {
  const found = await db().licence.findUnique({ where: { id: licenceId } });
  if (!found)
    throw new AppError('NOT-FOUND', {
      en: 'This licence is no longer stored in Deck.',
      zh: '该授权许可文件已不存在。',
    });
  return Buffer.from(found.content);
}

/** Lets the actions of runs look up packages, licences and accounts in the database. */
export function wireSources(): void {
  setSources({ packageFile, licenceContent, consoleAccount, dataRecords });
  setSetupStore(setupRecords);
  setBackupStore(backupRecords);
}
