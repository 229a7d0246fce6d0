import { accessSync, constants, existsSync } from 'node:fs';
import path from 'node:path';
import { AppError } from '@/lib/core/errors/errors';
import { pick, type Text } from '@/lib/core/text';
import { restoreBackup } from '@/lib/deck-recovery/restore/restore-backup';
import { heldNotes } from '@/lib/deck-recovery/restore/words';
import { isSharedDatabase } from '@/lib/platform/db/postgresql/lease-store';
import { openDirectory } from '@/server/database/examine.mjs';
import { lockDirectory } from '@/server/database/lock.mjs';
import { administratorChooser } from './choose-administrator';
import { dataDirectory, keepOwner } from './data-directory';
import { appDir } from './installation';
import type { Invocation } from './invocation';
import { keyIn } from './key-copy';
import { printable } from './printable';
import { UsageError } from './usage-error';

const migrated: Text = {
  en: 'The database was migrated to this version of Deck, because the backup’s version cannot store everything that was carried over. To go back to the older version, restore into an empty directory.',
  zh: '备份所属的版本无法保存全部沿用的内容，因此数据库已迁移到当前版本。如需回退到旧版本，请恢复到空目录。',
};

/** Restores a backup of Deck. It replaces a database only with `--force`, and keeps the old one. */
export async function restore({ argument, flags, locale }: Invocation): Promise<number> {
  if (argument === undefined)
    throw new UsageError({
      en: 'restore needs a backup file (see --help)',
      zh: 'restore 需要备份文件（见 --help）',
    });
  accessSync(argument, constants.R_OK);
  const dataDir = dataDirectory(flags);
  const database = path.join(dataDir, 'deck.db');
  keepOwner(dataDir);
  openDirectory(dataDir, database);
  lockDirectory(dataDir);
  if (!isSharedDatabase() && existsSync(database) && !flags.force)
    throw new AppError('DECK-RESTORE-EXISTS', {
      en: `${dataDir} already has a database. Add --force to replace the database. Deck then moves the old database to a subfolder of that directory.`,
      zh: `${dataDir} 中已有数据库。如需替换请加 --force，原数据库会保留在该目录的子目录中。`,
    });
  const { createdAt, replaced, missingPackages, held, isMigrated, changedKey } = await restoreBackup(
    argument,
    dataDir,
    {
      root: appDir,
      key: flags['key-file'] === undefined ? undefined : await keyIn(flags['key-file']),
      force: flags.force,
      note: flags.note,
      choose: administratorChooser({ flags, locale }),
    },
  );
  const target = isSharedDatabase() ? 'PostgreSQL' : dataDir;
  const notes = [
    {
      en: `Restored the backup taken at ${createdAt} into ${target}.`,
      zh: `已将 ${createdAt} 的备份恢复到 ${target}。`,
    },
    ...(replaced ? [{ en: `The previous data is in ${replaced}.`, zh: `原有数据保存在 ${replaced}。` }] : []),
    ...missingPackages.map((name) => ({
      en: `The package ${name} is not in the backup. Upload it again on the Packages page. For a plugin, use a cluster’s Config → Plugins page.`,
      zh: `备份中不含安装包 ${name}，请在“安装包”页重新上传。插件请在集群的“配置 → 插件”页上传。`,
    })),
    ...(changedKey
      ? [
          {
            en: `Deck now uses the backup’s key, ${changedKey.id}, and keeps the previous one in ${changedKey.otherFile}. If you had rotated the key, run "deck rotate-key" again.`,
            zh: `Deck 现在使用该备份的密钥 ${changedKey.id}，原密钥保存在 ${changedKey.otherFile}。如果此前轮换过密钥，请再次执行“deck rotate-key”。`,
          },
        ]
      : []),
    ...(isMigrated ? [migrated] : []),
    ...heldNotes(held),
    { en: 'Start Deck and sign in again.', zh: '请启动 Deck 并重新登录。' },
  ];
  for (const note of notes) console.log(printable(pick(note, locale)));
  return 0;
}
