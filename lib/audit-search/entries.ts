import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { type Access, fullAccess } from '@/lib/core/access/access';
import { HOUSEKEEPING } from '@/lib/platform/audit/housekeeping';
import { type AuditFilter, visibleEntries, visiblePart, whereOf } from '@/lib/platform/audit/queries';
import { db } from '@/lib/platform/db/client';
import type { AuditEntry, Prisma } from '@/lib/platform/db/generated/client';
import { BATCH, candidates, lastIndexed } from './search-index';
import { folded, shows } from './shown-entry';

/** One query covers at most this many ids, because SQLite blocks the event loop while it reads. */
const WINDOW = 250_000;

type Where = Prisma.AuditEntryWhereInput;

interface View {
  size?: number;
  hidesHousekeeping?: boolean;
  /** The user who reads. */
  userId?: string | undefined;
  /** Further conditions. */
  where?: Where;
  signal?: AbortSignal;
}

/** Yields the entries that pass `where` and may show the text, newest first, in short batches. */
async function* batches(
  where: Where,
  text: string,
  before: number,
  take: number,
): AsyncGenerator<AuditEntry[]> {
  const read = (id: Prisma.IntFilter): Promise<AuditEntry[]> =>
    db().auditEntry.findMany({ where: { ...where, id }, orderBy: { id: 'desc' }, take });
  const newest = await db().auditEntry.findFirst({ orderBy: { id: 'desc' }, select: { id: true } });
  const indexed = text ? await lastIndexed() : 0;
  let isIndexBetter = true;
  for (let lte = Math.min(before - 1, newest?.id ?? 0); lte > 0; ) {
    const gt = Math.max(lte - WINDOW, lte > indexed ? indexed : 0);
    if (lte <= indexed && isIndexBetter) {
      const { ids, rest } = await candidates(text, { gt, lte });
      const entries = ids.length > 0 ? await read({ in: ids }) : [];
      yield entries;
      lte = rest;
      // If `where` excludes almost all candidates, it may skip more entries than the index does.
      isIndexBetter = entries.length >= Math.floor(ids.length / 10);
    } else {
      const entries = await read({ gt, lte });
      yield entries;
      lte = (entries[take - 1]?.id ?? gt + 1) - 1;
      isIndexBetter = true;
    }
  }
}

/** Returns one page of what a user may see of the audit log, newest first. Pass `next` as `before` to get the next page. */
export async function auditPage(
  filter: AuditFilter,
  access: Access = fullAccess,
  { size = 100, hidesHousekeeping, userId, where = {}, signal }: View = {},
): Promise<{ rows: AuditEntry[]; next?: number }> {
  const text = filter.text?.trim() ?? '';
  const wanted = folded(text);
  const AND = [
    whereOf(filter),
    visibleEntries(access),
    hidesHousekeeping ? { NOT: HOUSEKEEPING } : {},
    where,
  ];
  const rows: AuditEntry[] = [];
  for await (const batch of batches({ AND }, text, filter.before || Infinity, text ? BATCH : size + 1)) {
    for (const stored of batch) {
      const entry = visiblePart(stored, access, userId);
      if (text && !shows(entry, wanted)) continue;
      if (rows.length === size) return { rows, next: rows.at(-1)?.id };
      rows.push(entry);
    }
    await setImmediate(undefined, { signal });
  }
  return { rows };
}
