// What waits for an administrator after `deck restore`. lib/deck-recovery/restore writes and releases the hold.
import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { db, type Tx } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';

/** server/database/backup.mjs reads this setting too. */
export const HOLD_SETTING = 'restore-hold';

/**
 * The id is that of the user, token, request or run; of the policy for `retention` and `drill`; of the cluster for
 * `clean-up`; of a `SettingChange` for `setting`; and `all` for `deck-backups`.
 */
export type HeldKind =
  | 'user'
  | 'token'
  | 'request'
  | 'resume'
  | 'drill'
  | 'retention'
  | 'clean-up'
  | 'deck-backups'
  | 'setting';

/** A protective setting that differed between the backup and the replaced database, where neither was stricter. */
export interface SettingChange {
  id: string;
  title: Text;
  detail: Text;
  path: string;
  cluster?: { id: string; name: string };
  /** The sign-in provider that is off until this is confirmed. */
  provider?: string;
}

/** What Deck could learn from the database that the restore replaced. */
export type Comparison = 'compared' | 'partial' | 'unreadable' | 'other-deck' | 'none';

/** The record of the last restore. It stays when nothing is held any more. Times are ISO 8601. */
export interface RestoreHold {
  restoredAt: string;
  backupAt: string;
  /** Results of `holdKey`. */
  held: string[];
  comparison: Comparison;
  /** What was taken from the replaced database. */
  carried: Text[];
  /** Absent in the records of older versions. */
  changes?: SettingChange[];
  /** Users, tokens, requests and runs that had ended but are not in this backup. A later restore may bring them back. */
  ended: string[];
  announcedAt?: string;
  /** Tells the data migration that paused runs are held already. */
  holdsRuns?: true;
}

export const holdKey = (kind: HeldKind, id: string): string => `${kind}:${id}`;

export async function restoreHold(client: Pick<Tx, 'setting'> = db()): Promise<RestoreHold | undefined> {
  const row = await client.setting.findUnique({ where: { key: HOLD_SETTING } });
  return row?.value as RestoreHold | undefined;
}

async function release(tx: Tx, key: string): Promise<void> {
  const hold = await restoreHold(tx);
  if (!hold?.held.includes(key)) return;
  const value = JSON.parse(JSON.stringify({ ...hold, held: hold.held.filter((each) => each !== key) }));
  await tx.setting.update({ where: { key: HOLD_SETTING }, data: { value } });
}

/** A user who resumes a run confirms it. Deck's own resumes wait for `isHeld`, so they never get here. */
export const releaseRun = (tx: Tx, runId: string): Promise<void> => release(tx, holdKey('resume', runId));

export const releaseUser = (tx: Tx, userId: string): Promise<void> => release(tx, holdKey('user', userId));

/** The hold for the notice on every page. Whatever is held asks `isHeld`. */
export const shownHold = sharedValue('page-restore-hold', () => restoreHold());

/** Returns a function that tells whether something waits for confirmation. */
export async function heldNow(): Promise<(kind: HeldKind, id: string) => boolean> {
  const held = new Set((await restoreHold())?.held);
  return (kind, id) => held.has(holdKey(kind, id));
}

export const isHeld = async (kind: HeldKind, id: string): Promise<boolean> => (await heldNow())(kind, id);

/** Throws CHANGE-HELD for a request that came back with a restore and has not been confirmed. */
export async function refuseHeldRequest(id: string): Promise<void> {
  if (!(await isHeld('request', id))) return;
  throw new AppError('CHANGE-HELD', {
    en: 'This request is on hold, because Deck was restored from a backup. It may have been withdrawn or run since that backup.',
    zh: 'Deck 已从备份恢复，该申请在备份之后可能已被撤回或执行，因此暂时挂起。',
    remedy: {
      en: 'Ask an administrator of Deck to confirm the request on the “Review after restore” page.',
      zh: '请联系 Deck 管理员在“恢复后确认”页确认该申请。',
    },
  });
}

/** The log line of a step that would have deleted backups. */
export const deletionHeld: Text = {
  en: 'Nothing was deleted, because Deck was restored from a backup. An administrator must confirm this policy’s retention on the “Review after restore” page.',
  zh: 'Deck 已从备份恢复，因此未删除任何备份。需由管理员在“恢复后确认”页确认该策略的保留规则。',
};
