// Whether an administrator has a copy of Deck's key. Deck never sends the key out: it only checks a copy.
import 'server-only';
import { z } from 'zod';
import { dataPath } from '@/lib/core/env';
import { AppError } from '@/lib/core/errors/errors';
import { auditingRefusal } from '@/lib/platform/audit/denied';
import { type Actor, writeAudit } from '@/lib/platform/audit/write';
import { backupsWithKey } from '@/lib/platform/db/backup-zip';
import { db } from '@/lib/platform/db/client';
import { writeSetting } from '@/lib/platform/db/write-setting';
import { parseKey } from '@/lib/platform/secrets/cipher';
import { KEY_MARK, KEY_SAVED, keyIdOf, markOf } from '@/lib/platform/secrets/key-file';
import { keyFile } from '@/lib/platform/secrets/seal';

const DAY_MS = 86_400_000;

export const KeyCopyInput = z.object({ copy: z.string().max(1000) });
export type KeyCopyInput = z.infer<typeof KeyCopyInput>;

interface KeyState {
  id: string;
  /** When a copy of this key was confirmed. */
  savedAt?: number;
  /** Every page should ask for it. A new installation is left alone on its first day. */
  isOverdue: boolean;
}

/** Returns undefined before Deck's first start, which creates the key. */
export async function keyState(now = Date.now()): Promise<KeyState | undefined> {
  const rows = await db().setting.findMany({ where: { key: { in: [KEY_MARK, KEY_SAVED] } } });
  const [mark, saved] = [KEY_MARK, KEY_SAVED].map((name) => rows.find(({ key }) => key === name));
  if (!mark) return undefined;
  const id = keyIdOf(String(mark.value));
  if (saved?.value === mark.value) return { id, savedAt: saved.updatedAt.getTime(), isOverdue: false };
  return { id, isOverdue: saved !== undefined || now - mark.updatedAt.getTime() > DAY_MS };
}

export interface KeyView extends KeyState {
  file: string;
  /** The key is in DECK_KEY_FILE, so no backup contains it. */
  isApart: boolean;
  /** Once the key is saved, the paths of the backups that still contain a key. */
  holders: string[];
}

/** Returns what an administrator's page shows about the key. */
export async function keyView(): Promise<KeyView | undefined> {
  const state = await keyState();
  if (!state) return undefined;
  const holders = state.savedAt ? await backupsWithKey(dataPath()) : [];
  return { ...state, file: keyFile(), isApart: Boolean(process.env.DECK_KEY_FILE), holders };
}

/** Returns the mark of the current key if `copy` is that key. */
async function markOfCopy(copy: string): Promise<string> {
  const mark = (await db().setting.findUnique({ where: { key: KEY_MARK } }))?.value;
  if (typeof mark !== 'string')
    throw new AppError('SECRET-KEY-NONE', {
      en: 'Deck has no key yet, because it has never been started.',
      zh: 'Deck 从未启动过，因此还没有密钥。',
      remedy: { en: 'Start Deck, and then save its key.', zh: '请先启动 Deck，再保存其密钥。' },
    });
  const key = parseKey(copy);
  if (key && markOf(key) === mark) return mark;
  throw new AppError('SECRET-KEY-COPY', {
    en: `This is not Deck’s current key, ${keyIdOf(mark)}.`,
    zh: `这不是 Deck 当前的密钥 ${keyIdOf(mark)}。`,
    remedy: {
      en: 'Copy the key file again. It has one line of 44 characters, which ends in “=”.',
      zh: '请重新复制密钥文件。该文件只有一行，共 44 个字符，以“=”结尾。',
    },
  });
}

/** Records that the key is saved, so that backups leave it out. Returns its id. Throws SECRET-KEY-COPY and SECRET-KEY-NONE. */
export async function confirmKey({ copy }: KeyCopyInput, actor: Actor): Promise<string> {
  const record = { action: 'deck.confirm-key' } as const;
  const mark = await auditingRefusal(actor, record, () => markOfCopy(copy));
  await db().$transaction(async (tx) => {
    await writeSetting(tx, KEY_SAVED, mark, actor.userName);
    await writeAudit(tx, actor, { ...record, objectType: 'setting', objectName: keyIdOf(mark) });
  });
  return keyIdOf(mark);
}
