import { accessSync, constants, existsSync, mkdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { AppError } from '@/lib/core/errors';
import { show } from '@/lib/core/show';
import { fetchPackages } from '@/lib/platform/db/shared-files';
import { keyFileOf } from '@/lib/platform/secrets/key-file';
import { backupDirectory, timestamp, writeBackup } from '@/server/database/backup.mjs';
import { existingDataDirectory, keepOwner } from './data-directory';
import { appDir } from './installation';
import type { Invocation } from './invocation';
import { printable } from './printable';
import { UsageError } from './usage-error';

function targetOf(given: string | undefined, dataDir: string): string {
  if (given === undefined) mkdirSync(backupDirectory(dataDir), { recursive: true, mode: 0o700 });
  const named = path.resolve(given ?? backupDirectory(dataDir));
  const isDirectory = given?.endsWith('/') || statSync(named, { throwIfNoEntry: false })?.isDirectory();
  const target = isDirectory ? path.join(named, `deck-manual-${timestamp()}.zip`) : named;
  if (existsSync(target)) throw new UsageError(`${show(target)} already exists. Choose another name.`);
  accessSync(path.dirname(target), constants.W_OK);
  return target;
}

/** Writes a backup of Deck and prints its path. Takes no lock, so Deck can keep running. */
export async function backup({ argument, flags, locale }: Invocation): Promise<number> {
  const dataDir = existingDataDirectory(flags);
  keepOwner(dataDir);
  const target = targetOf(argument, dataDir);
  const include = { key: !flags['no-key'], packages: !flags['no-packages'], root: appDir };
  if (include.packages) await fetchPackages(dataDir);
  const names = await writeBackup(dataDir, target, include).catch((cause: Error) => {
    throw new AppError('DECK-BACKUP-FAILED', {
      en: `No backup was written to ${target}: ${cause.message}.`,
      zh: `未能写入备份 ${target}：${cause.message}。`,
    });
  });
  const note = names.includes('key')
    ? {
        en: 'The backup includes the key that encrypts Deck’s secrets, so anyone who reads the backup can decrypt your SSH credentials. Store the backup safely.',
        zh: '备份中包含 Deck 的加密密钥，任何能读取该备份的人都可以解密您的 SSH 凭据，请妥善保管。',
      }
    : {
        en: `The backup does not include the key that encrypts Deck’s secrets. To restore the backup, you need ${keyFileOf(dataDir)}.`,
        zh: `备份中不含密钥，恢复时需要 ${keyFileOf(dataDir)}。`,
      };
  const scope = {
    en: 'Saved Deck itself, and no DolphinDB tables. For table backups, see "deck backups --help".',
    zh: '已备份 Deck 自身，不含 DolphinDB 的库表。库表备份见“deck backups --help”。',
  };
  process.stdout.write(`${process.stdout.isTTY ? printable(target) : target}\n`);
  process.stderr.write(`${scope[locale]}\n${printable(note[locale])}\n`);
  return 0;
}
