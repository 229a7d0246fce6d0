import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { type Actor, type AuditRecord, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { writeSetting } from '@/lib/platform/db/write-setting';

export async function storedSetting(key: string): Promise<unknown> {
  return (await db().setting.findUnique({ where: { key } }))?.value;
}

type AuditedKey = 'configuration' | 'download-base' | 'image-repository' | 'metrics-token' | 'status';

/** Stores a setting and audits it as `setting.<key>`. Omit `change` for secrets. */
export async function storeSetting(
  key: AuditedKey,
  value: string | Record<string, string | number>,
  actor: Actor,
  change?: AuditRecord['change'],
): Promise<void> {
  await db().$transaction(async (tx) => {
    await writeSetting(tx, key, value, actor.userName);
    if (change && isDeepStrictEqual(change.before, change.after)) return;
    await writeAudit(tx, actor, {
      action: `setting.${key}`,
      objectType: 'setting',
      objectName: key,
      change,
    });
  });
}
