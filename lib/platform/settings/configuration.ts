import 'server-only';
import { z } from 'zod';
import type { Actor } from '@/lib/platform/audit/write';
import { storedSetting, storeSetting } from './store';

/** The drift check interval. */
export const ConfigurationSettings = z.object({
  /** Minutes between two comparisons of inventory, Raft group and files. */
  driftMinutes: z.coerce.number<number>().int().min(1).max(1440).default(10),
});
export type ConfigurationSettings = z.infer<typeof ConfigurationSettings>;

const key = 'configuration';

/** Returns the settings, or their defaults. */
export async function configurationSettings(): Promise<ConfigurationSettings> {
  const parsed = ConfigurationSettings.safeParse((await storedSetting(key)) ?? {});
  return parsed.success ? parsed.data : ConfigurationSettings.parse({});
}

/** Stores the settings. They apply from the next comparison. */
export async function saveConfigurationSettings(value: ConfigurationSettings, actor: Actor): Promise<void> {
  await storeSetting(key, value, actor, { before: await configurationSettings(), after: value });
}
