import { fstatSync, statSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import type { Locale, Text } from '@/lib/core/text';
import { backupsWithKey } from '@/lib/platform/db/backup-zip';
import { keyFileOf } from '@/lib/platform/secrets/key-file';
import { confirmKey } from '@/lib/platform/settings/saved-key';
import { existingDataDirectory, keepOwner } from './data-directory';
import { askHidden } from './hidden-prompt';
import type { Invocation } from './invocation';
import { localActor } from './local-actor';
import { printable } from './printable';
import { UsageError } from './usage-error';

async function readCopy(keyFile: string, locale: Locale): Promise<string> {
  if (process.stdin.isTTY) {
    const prompt = { en: 'Paste your saved copy of the key: ', zh: '请粘贴已保存的密钥副本：' };
    return (await askHidden([prompt[locale]])).join('');
  }
  const input = fstatSync(0);
  const own = statSync(keyFile, { throwIfNoEntry: false });
  if (input.ino === own?.ino && input.dev === own.dev)
    throw new UsageError({
      en: 'that is Deck’s own key file. Copy it to a safe place away from this machine, and give that copy.',
      zh: '这是 Deck 自己的密钥文件。请将其复制到本机之外的安全位置，再提供该副本。',
    });
  return text(process.stdin);
}

/** Checks a saved copy of the key, after which backups leave the key out. Takes no lock, so Deck can keep running. */
export async function confirmSavedKey({ flags, locale }: Invocation): Promise<number> {
  const dataDir = existingDataDirectory(flags);
  keepOwner(dataDir);
  process.env.DECK_DATA = dataDir;
  const copy = await readCopy(keyFileOf(dataDir), locale);
  const id = await confirmKey({ copy }, localActor('confirm-key', flags));
  const notes: Text[] = [
    {
      en: `Your copy of key ${id} is correct. New backups leave the key out, so you need that copy to restore Deck on another machine.`,
      zh: `密钥 ${id} 的副本正确。此后的备份不再包含密钥，在其他机器上恢复 Deck 时需要该副本。`,
    },
    ...(await backupsWithKey(dataDir)).map((file) => ({
      en: `The earlier backup ${file} still contains a key. Delete it when you no longer need it.`,
      zh: `此前的备份 ${file} 仍包含密钥，不再需要时请删除。`,
    })),
  ];
  for (const note of notes) console.log(printable(note[locale]));
  return 0;
}
