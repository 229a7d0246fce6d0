// Why a cluster's scheduled metadata backup could not start. There is no run to hold that, so a setting does.
import 'server-only';
import { z } from 'zod';
import type { AppError } from '@/lib/core/errors/errors';
import { db, type Tx } from '@/lib/platform/db/client';
import { type SettingKey, writeSetting } from '@/lib/platform/db/write-setting';

const PREFIX = 'backup-start-failure:';

const StartFailure = z.object({
  /** Failures in a row. */
  times: z.number(),
  code: z.string(),
  text: z.object({ en: z.string(), zh: z.string() }),
  /** In epoch ms. */
  retryAt: z.number(),
});

export async function startFailureOf(clusterId: string): Promise<z.infer<typeof StartFailure> | undefined> {
  const row = await db().setting.findUnique({ where: { key: PREFIX + clusterId } });
  return StartFailure.safeParse(row?.value).data;
}

export async function recordStartFailure(
  clusterId: string,
  { code, text }: AppError,
  retryAt: Date,
): Promise<void> {
  const key: SettingKey = `${PREFIX}${clusterId}`;
  const times = ((await startFailureOf(clusterId))?.times ?? 0) + 1;
  const value = { times, code, text: { en: text.en, zh: text.zh }, retryAt: retryAt.getTime() };
  await writeSetting(db(), key, value);
}

export async function clearStartFailure(tx: Tx, clusterId: string): Promise<void> {
  await tx.setting.deleteMany({ where: { key: PREFIX + clusterId } });
}

/** Clears the failures of all other clusters, including deleted ones. */
export async function keepStartFailures(clusterIds: string[]): Promise<void> {
  const where = { key: { startsWith: PREFIX, notIn: clusterIds.map((id) => PREFIX + id) } };
  // Most rounds have nothing to clear, and should not wait for the write lock.
  if ((await db().setting.count({ where })) > 0) await db().setting.deleteMany({ where });
}
