import { statSync } from 'node:fs';
import path from 'node:path';
import { pick } from '@/lib/core/text';
import { holdCopy } from '@/lib/deck-recovery/restore/hold-copy';
import type { Held } from '@/lib/deck-recovery/restore/place-hold';
import { heldNotes } from '@/lib/deck-recovery/restore/words';
import { copyToPostgresql } from '@/lib/platform/db/copy-to-postgresql';
import { keyFileOf } from '@/lib/platform/secrets/key-file';
import { writeAutomaticBackup } from '@/server/database/backup.mjs';
import { lockDirectory } from '@/server/database/lock.mjs';
import { administratorChooser } from './choose-administrator';
import { directoryWithFile, keepOwner } from './data-directory';
import { appDir } from './installation';
import type { Invocation } from './invocation';
import { printable } from './printable';

/** Copies a data directory into the PostgreSQL database that DECK_DATABASE_URL names. */
export async function copyDatabase({ flags, locale }: Invocation): Promise<number> {
  const dataDir = directoryWithFile(flags);
  process.env.DECK_DATA = dataDir;
  // Without this file no Deck is running, and taking the lock would add it to the source.
  if (statSync(path.join(dataDir, 'deck.lock'), { throwIfNoEntry: false })?.size === 0)
    lockDirectory(dataDir);
  let held: Held | undefined;
  const beforeReplacing = async (copy: string): Promise<void> => {
    keepOwner(dataDir);
    const file = await writeAutomaticBackup(dataDir, 'before-restore', new Date(), appDir);
    console.log(
      {
        en: `The data that was already in the PostgreSQL database has been backed up to ${file}.`,
        zh: `PostgreSQL 数据库中的原有数据已备份到 ${file}。`,
      }[locale],
    );
    held = await holdCopy(copy, file, dataDir, administratorChooser({ flags, locale }), flags.note);
  };
  const { tables, missingPackages } = await copyToPostgresql(dataDir, {
    root: appDir,
    ...(flags.force && { beforeReplacing }),
  });
  for (const { table, rows } of tables) console.log(`${table.padEnd(24)}${String(rows).padStart(10)}`);
  const notes = [
    { en: `Copied and verified ${tables.length} tables.`, zh: `已复制并校验 ${tables.length} 张表。` },
    ...missingPackages.map((name) => ({
      en: `The package file ${name} is missing. Upload it again on the Packages page. For a plugin, use a cluster’s Config → Plugins page.`,
      zh: `找不到安装包文件 ${name}，请在“安装包”页重新上传。插件请在集群的“配置 → 插件”页上传。`,
    })),
    ...(held ? heldNotes(held) : []),
    {
      en: `Start Deck with the DECK_DATABASE_URL value that you used for this command. Every Deck server that uses this database needs a copy of the key file ${keyFileOf(dataDir)}.`,
      zh: `请使用与本命令相同的 DECK_DATABASE_URL 启动 Deck。使用该数据库的每个 Deck 实例都需要一份密钥文件 ${keyFileOf(dataDir)}。`,
    },
  ];
  for (const note of notes) console.log(printable(pick(note, locale)));
  return 0;
}
