import { rotateKey } from '@/lib/platform/db/rotate-key';
import { keyFileOf } from '@/lib/platform/secrets/key-file';
import { lockDirectory } from '@/server/database/lock.mjs';
import { migrate } from '@/server/start.mjs';
import { existingDataDirectory, keepOwner } from './data-directory';
import { appDir } from './installation';
import type { Invocation } from './invocation';
import { printable } from './printable';

/** Encrypts all stored secrets with a new key. */
export async function rotate({ flags, locale }: Invocation): Promise<number> {
  const dataDir = existingDataDirectory(flags);
  keepOwner(dataDir);
  if (!migrate(appDir, { ...process.env, DECK_DATA: dataDir })) return 1;
  lockDirectory(dataDir);
  const { values, unreadable, retried, backup, keyId, oldKeyFile, scrubError } = await rotateKey(dataDir, {
    force: flags.force,
    root: appDir,
    note: flags.note,
  });
  const notes = [
    {
      en: `Number of secrets encrypted with the new key: ${values}. All users have been signed out.`,
      zh: `已用新密钥重新加密 ${values} 项机密信息，所有用户需重新登录。`,
    },
    ...unreadable.map((location) => ({
      en: `Some secrets in ${location} could not be decrypted with the old encryption key, so they were not re-encrypted with the new key.`,
      zh: `${location} 中的部分机密信息无法用旧密钥解密，因此未用新密钥重新加密。`,
    })),
    {
      en: `The old key is in ${oldKeyFile}. Earlier backups, including ${backup}, need it. If it was leaked, take a new backup and delete the earlier ones.`,
      zh: `旧密钥保存在 ${oldKeyFile}，此前的备份（包括 ${backup}）仍需要它。如旧密钥已泄露，请重新备份并删除这些旧备份。`,
    },
    ...(retried > 0
      ? [
          {
            en: `Changing the key cleared Deck’s list of stored credentials that a host or cluster had rejected (${retried} in total). The next time Deck starts, it will try each of those credentials once.`,
            zh: `更换密钥后，登录被拒绝的记录已清除（共 ${retried} 条）。下次启动时，Deck 会对这些登录各重试一次。`,
          },
        ]
      : []),
    ...(scrubError
      ? [
          {
            en: `Warning: the key was replaced, but values under the old key remain in the database’s free space (${scrubError}). Run VACUUM on SQLite, or VACUUM FULL on PostgreSQL, to remove them.`,
            zh: `警告：密钥已更换，但数据库的空闲空间中仍残留用旧密钥加密的内容（${scrubError}）。请在 SQLite 上执行 VACUUM，或在 PostgreSQL 上执行 VACUUM FULL 将其清除。`,
          },
        ]
      : []),
    {
      en: `Save the new key, ${keyId}: copy ${keyFileOf(dataDir)} to a safe place away from this machine, and give the copy to "deck confirm-key". Keep your copy of the old key too.`,
      zh: `请保存新密钥 ${keyId}：将 ${keyFileOf(dataDir)} 复制到本机之外的安全位置，再用“deck confirm-key”确认该副本。旧密钥的副本也请保留。`,
    },
  ];
  for (const note of notes) console.log(printable(note[locale]));
  return 0;
}
