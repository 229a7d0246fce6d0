import 'server-only';
import { notVisible } from '@/lib/core/access/access';
import { db } from '@/lib/platform/db/client';
import { invalidField } from './parse';

/** Returns the item of a short list. Throws NOT-FOUND. */
export function byId<T extends { id: string }>(items: T[], id: string): T {
  const item = items.find((each) => each.id === id);
  if (!item) throw notVisible();
  return item;
}

/** The console offers only real clusters, but a script can send a mistyped name or id. For Deck-wide roles only. */
export async function requireClusterIds(field: string[], ids: string[]): Promise<void> {
  const known = await db().cluster.findMany({ select: { id: true }, orderBy: { id: 'asc' } });
  const unknown = ids.find((id) => !known.some((each) => each.id === id));
  if (unknown !== undefined)
    invalidField(field, {
      en: `No cluster has the name or id ${unknown}.`,
      zh: `没有名称或 ID 为 ${unknown} 的集群。`,
    });
}
