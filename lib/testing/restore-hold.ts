import { db } from '@/lib/platform/db/client';
import { HOLD_SETTING } from '@/lib/platform/settings/restore-hold';

/** Holds exactly these keys, as a restore of Deck would. Without keys, it releases everything. */
export async function holdOnly(...held: string[]): Promise<void> {
  const key = HOLD_SETTING;
  await db().setting.upsert({
    where: { key },
    create: { key, value: { held } },
    update: { value: { held } },
  });
}
