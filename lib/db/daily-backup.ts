import 'server-only';
import { execFile } from 'node:child_process';
import path from 'node:path';
import { dataPath } from '@/lib/env';
import { logger } from '@/lib/logger';
import { onShutdown } from '@/lib/shutdown';
import { singleton } from '@/lib/singleton';
import { backupsToKeep, listBackups } from '@/prisma/engine/backup.mjs';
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
function runBackup(now: Date): Promise<string> {
  const script = path.join(/* turbopackIgnore: true */ process.cwd(), 'prisma/engine/daily-backup.mjs');
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      [script, dataPath(), now.toISOString()],
      { timeout: DAY_MS / 2 },
      (error, output) => (error ? reject(new Error(output.trim() || error.message)) : resolve(output.trim())),
    );
  });
}

/** Backs Deck up when the newest daily backup is a day old. A failure is logged and shown, never thrown. */
export async function backUpWhenDue(now = new Date()): Promise<void> {
  const state = dailyBackupState();
  try {
    // A backup dated in the future, from a wrong clock, must not suspend the schedule.
    state.lastAt = listBackups(dataPath(), 'daily').find(({ at }) => at <= now)?.at;
    const isDue = !state.lastAt || now.getTime() - state.lastAt.getTime() >= DAY_MS;
    if (isDue && (await db().user.count()) > 0) {
      logger().info({ file: await runBackup(now) }, 'Deck backed itself up');
      state.lastAt = now;
    }
    state.failure = undefined;
  } catch (err) {
    state.failure = err instanceof Error ? err.message : String(err);
    logger().error({ err }, 'the daily backup of Deck failed');
  }
}

/** Starts the daily backup unless DECK_BACKUP_KEEP is 0; throws when that is not a number. */
export function startDailyBackup(): void {
  if (backupsToKeep() === 0) return;
  const check = async () => {
    await backUpWhenDue();
    timer = setTimeout(check, CHECK_MS).unref();
  };
  let timer = setTimeout(check, FIRST_MS).unref();
  onShutdown(() => clearTimeout(timer));
}
