import { accessSync, constants, existsSync, mkdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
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
  if (existsSync(target))
    throw new UsageError({
      en: `${show(target)} already exists. Choose another name.`,
      zh: `${show(target)} 已存在，请改用其他名称。`,
    });
  accessSync(path.dirname(target), constants.W_OK);
  return target;
}

function tablesInstead(name: string): Text {
  const command = deckCommand.onCluster('backups create', name);
  return {
    en: `"deck backup" saves Deck’s own database. To back up a cluster’s tables: ${command}\n`,
    zh: `“deck backup”备份的是 Deck 自身的数据库。如需备份集群的库表：${command}\n`,
  };
}

/** `deck backup prod` is one letter away from a table backup, and would leave the key in a file named prod. */
async function dataDirectoryFor({ argument: name, flags }: Invocation): Promise<string> {
  if (name === undefined || /\/|\.zip$/i.test(name)) return existingDataDirectory(flags);
  const refusal = (more: Text): UsageError => {
    const { en, zh } = tablesInstead(name);
    return new UsageError({ en: en + more.en, zh: zh + more.zh });
  };
  let dataDir: string;
  try {
    dataDir = existingDataDirectory(flags);
  } catch (error) {
    throw error instanceof UsageError ? refusal(error.text) : error;
  }
  keepOwner(dataDir);
  process.env.DECK_DATA = dataDir;
  // A database that cannot be queried still deserves its backup.
  if (
    !(await db()
      .cluster.count({ where: { name } })
      .catch(() => 0))
  )
    return dataDir;
  throw refusal({
    en: `${show(name)} is a cluster, so nothing was written. To save Deck itself, give a path or a name that ends in .zip.`,
    zh: `${show(name)} 是集群名称，因此未写入任何文件。如需备份 Deck 自身，请指定路径或以 .zip 结尾的文件名。`,
  });
}

/** Writes a backup of Deck and prints its path. Takes no lock, so Deck can keep running. */
export async function backup(call: Invocation): Promise<number> {
  const { argument, flags, locale } = call;
  const dataDir = await dataDirectoryFor(call);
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
        en: `The backup includes the key that encrypts Deck’s secrets, so anyone who reads the backup can decrypt your SSH credentials. To keep the key out of backups, save a copy of ${keyFileOf(dataDir)} and give it to "deck confirm-key".`,
        zh: `备份中包含 Deck 的加密密钥，任何能读取该备份的人都可以解密您的 SSH 凭据。请保存 ${keyFileOf(dataDir)} 的副本并用“deck confirm-key”确认，此后的备份将不再包含密钥。`,
      }
    : {
        en: `The backup does not include the key that encrypts Deck’s secrets. To restore the backup on another machine, you need a copy of ${keyFileOf(dataDir)}.`,
        zh: `备份中不含密钥，在其他机器上恢复时需要 ${keyFileOf(dataDir)} 的副本。`,
      };
  const scope = {
    en: 'Saved Deck itself, and no DolphinDB tables. For table backups, see "deck backups --help".',
    zh: '已备份 Deck 自身，不含 DolphinDB 的库表。库表备份见“deck backups --help”。',
  };
  process.stdout.write(`${process.stdout.isTTY ? printable(target) : target}\n`);
  process.stderr.write(`${scope[locale]}\n${printable(note[locale])}\n`);
  return 0;
}
