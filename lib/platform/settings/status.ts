import 'server-only';
import { z } from 'zod';
import { singleton } from '@/lib/core/singleton';
import type { Actor } from '@/lib/platform/audit/write';
import { storedSetting, storeSetting } from './store';

/** Polling intervals and metrics retention. */
export const StatusSettings = z.object({
  /** Seconds between polls of a cluster whose page is open. */
  watchedS: z.coerce.number<number>().min(1).max(60).default(1),
  /** Seconds between polls of any other cluster. */
  idleS: z.coerce.number<number>().min(2).max(600).default(10),
  /** Hours for which one-minute averages are kept. */
  minutesH: z.coerce.number<number>().int().min(1).max(168).default(24),
  /** Days for which metrics are kept. After a week, they are hourly averages. */
  historyD: z.coerce.number<number>().int().min(1).max(365).default(90),
});
export type StatusSettings = z.infer<typeof StatusSettings>;

const key = 'status';
const current = () => singleton('status-settings', () => ({ value: StatusSettings.parse({}) }));

/** Returns the settings as last read or saved by this process. */
export function statusSettings(): StatusSettings {
  return current().value;
}

/** Reads the settings from the database. */
export async function loadStatusSettings(): Promise<StatusSettings> {
  const parsed = StatusSettings.safeParse((await storedSetting(key)) ?? {});
  current().value = parsed.success ? parsed.data : StatusSettings.parse({});
  return current().value;
}

/** Stores the settings. They apply from the next poll. */
export async function saveStatusSettings(value: StatusSettings, actor: Actor): Promise<void> {
  await storeSetting(key, value, actor, { before: await loadStatusSettings(), after: value });
  current().value = value;
}
