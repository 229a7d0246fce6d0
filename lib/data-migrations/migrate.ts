import 'server-only';
import { db } from '@/lib/platform/db/client';
import { MIGRATED, writeSetting } from '@/lib/platform/db/write-setting';
import { dataMigrations } from './steps';

/** Runs the data migrations that the database lacks. Call at boot, after `sealStored` and before any other read. */
export async function migrateStored(): Promise<void> {
  const mark = await db().setting.findUnique({ where: { key: MIGRATED } });
  const finished = (mark?.value ?? []) as string[];
  for (const [name, migrate] of Object.entries(dataMigrations)) {
    if (finished.includes(name)) continue;
    await migrate();
    finished.push(name);
    await writeSetting(db(), MIGRATED, finished);
  }
}
