import { existsSync } from 'node:fs';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { findKeptKey } from '@/lib/platform/db/kept-keys';
import { keyIdOf, markOf, readKey } from '@/lib/platform/secrets/key-file';

interface Candidates {
  keyFile: string;
  inBackup: Buffer | undefined;
  given: Buffer | undefined;
}

export interface ChosenKey {
  key: Buffer;
  /** An earlier key of this Deck, which the administrator may no longer have. */
  isKept: boolean;
}

function missingKey(mark: string | undefined, { keyFile, given }: Candidates): AppError {
  const id = mark ? ` ${keyIdOf(mark)}` : '';
  const other = given && keyIdOf(markOf(given));
  const where: Text = other
    ? { en: `The file in --key-file holds key ${other}.`, zh: `--key-file 指定的文件是密钥 ${other}。` }
    : {
        en: `It is not in the backup, in ${keyFile} or among the earlier keys beside that file.`,
        zh: `备份、${keyFile} 及其旁边保留的旧密钥中都没有该密钥。`,
      };
  return new AppError('SECRET-KEY-OTHER', {
    en: `Nothing was changed, because this backup needs the encryption key${id}. ${where.en} Run the command again with --key-file FILE, where FILE is your saved copy of the key that Deck used when it took the backup.`,
    zh: `此备份需要加密密钥${id}，未做任何更改。${where.zh}请加上 --key-file FILE 重新执行，FILE 为 Deck 备份时所用密钥的副本。`,
  });
}

/** Returns the key that must be installed for a database with this mark, if any. Throws SECRET-KEY-OTHER. */
export function chooseKey(mark: string | undefined, candidates: Candidates): ChosenKey | undefined {
  const { keyFile, inBackup, given } = candidates;
  const present = readKey(keyFile);
  const fits = (key: Buffer | undefined): boolean => key !== undefined && (!mark || markOf(key) === mark);
  const keptFile = mark && !fits(present) && findKeptKey(keyFile, mark);
  const kept = keptFile ? readKey(keptFile) : undefined;
  const key = [inBackup, given, present, kept].find(fits);
  if (!key) {
    if (process.env.DECK_NEW_KEY === '1' && !given) return undefined;
    throw missingKey(mark, candidates);
  }
  if (present?.equals(key)) return undefined;
  // The administrator's own file is replaced only with a key that it held before.
  if (process.env.DECK_KEY_FILE && existsSync(keyFile) && !kept) {
    const id = keyIdOf(markOf(key));
    throw new AppError('SECRET-KEY-OTHER', {
      en: `Nothing was changed, because this backup needs the encryption key ${id}, and ${keyFile} holds another. Rename that file, or set DECK_KEY_FILE to a new path. Then run the command again, and it writes the key there.`,
      zh: `此备份需要加密密钥 ${id}，而 ${keyFile} 中是其他密钥，未做任何更改。请重命名该文件，或将 DECK_KEY_FILE 设为新路径，然后重新执行，命令会将密钥写入该位置。`,
    });
  }
  return { key, isKept: key === kept };
}
