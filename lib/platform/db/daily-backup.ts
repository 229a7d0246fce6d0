import 'server-only';
import { execFile } from 'node:child_process';
import path from 'node:path';
import { dataPath } from '@/lib/core/env';
import { AppError } from '@/lib/core/errors/errors';
import { logger } from '@/lib/core/logger';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { singleton } from '@/lib/core/singleton';
import { backupsToKeep, listBackups } from '@/server/database/backup.mjs';
import { db } from './client';

const DAY_MS = 86_400_000;
/** Delayed, to leave the first minute for resuming the live status. */
const FIRST_MS = 60_000;
const CHECK_MS = 15 * 60_000;

export interface DailyBackupState {
  lastAt?: Date;
  /** Why the last attempt failed. */
  failure?: string;
}

/** Returns the state of the daily backup of Deck's own data. */
export const dailyBackupState = (): DailyBackupState => singleton('daily-backup', () => ({}));

/** Returns the path of the new backup. */
function runBackup(now: Date, keepAll: boolean): Promise<string> {
  const script = path.join(/* turbopackIgnore: true */ process.cwd(), 'server/database/daily-backup.mjs');
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      [script, dataPath(), now.toISOString(), ...(keepAll ? ['keep-all'] : [])],
      { timeout: DAY_MS / 2 },
      (error, output) => (error ? reject(new Error(output.trim() || error.message)) : resolve(output.trim())),
    );
  });
}

/** A backup dated in the future, from a wrong clock, must not suspend the schedule. */
const newestAt = (now: Date): Date | undefined =>
  listBackups(dataPath(), 'daily').find(({ at }) => at <= now)?.at;

/** Backs Deck up when the newest daily backup is a day old. A failure is logged and shown, never thrown. */
export async function backUpWhenDue(now = new Date(), keepAll = false): Promise<void> {
  const state = dailyBackupState();
  try {
    state.lastAt = newestAt(now);
    const isDue = !state.lastAt || now.getTime() - state.lastAt.getTime() >= DAY_MS;
    if (isDue && (await db().user.count()) > 0) {
      logger().info({ file: await runBackup(now, keepAll) }, 'Deck backed itself up');
      state.lastAt = now;
    }
    state.failure = undefined;
  } catch (err) {
    state.failure = err instanceof Error ? err.message : String(err);
    logger().error({ err }, 'the daily backup of Deck failed');
  }
}

/** How Deck's clock compares with the hosts', which this layer cannot reach. */
interface ClockCheck {
  clockHold(): Promise<unknown>;
  differingHostTime(): Promise<Date | undefined>;
}

async function backUpOrThrow({ clockHold, differingHostTime }: ClockCheck): Promise<void> {
  const isHeld = Boolean(await clockHold());
  const hostTime = isHeld ? await differingHostTime() : undefined;
  // Named by a slow clock, the newest backup would later be the first to go.
  await backUpWhenDue(new Date(Math.max(Date.now(), hostTime?.getTime() ?? 0)), isHeld);
  const { failure } = dailyBackupState();
  if (failure)
    throw new AppError('DECK-BACKUP-FAILED', {
      en: 'Deck could not write the daily backup of its own data.',
      zh: 'Deck 无法写入自身数据的每日备份。',
      remedy: {
        en: 'Check that the backup directory (DECK_BACKUP_DIR) is writable and has free space. Deck tries again every 15 minutes.',
        zh: '请确认备份目录（DECK_BACKUP_DIR）可写且有剩余空间。Deck 每 15 分钟重试一次。',
      },
      seen: failure,
    });
}

/** Starts the daily backup unless DECK_BACKUP_KEEP is 0; throws when that is not a number. */
export function startDailyBackup(clock: ClockCheck): void {
  if (backupsToKeep() === 0) return;
  try {
    dailyBackupState().lastAt = newestAt(new Date());
  } catch {
    // The first round reports it.
  }
  startJob({
    name: 'deck-backup',
    title: { en: 'Back up Deck daily', zh: '每日备份 Deck' },
    firstMs: FIRST_MS,
    everyMs: CHECK_MS,
    hangsAfterMs: DAY_MS / 4,
    run: () => backUpOrThrow(clock),
  });
}
