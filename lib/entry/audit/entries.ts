import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { type Access, fullAccess } from '@/lib/core/access';
import { HOUSEKEEPING } from '@/lib/platform/audit/housekeeping';
import { type AuditFilter, visibleEntries, visiblePart, whereOf } from '@/lib/platform/audit/queries';
import { db } from '@/lib/platform/db/client';
import type { AuditEntry, Prisma } from '@/lib/platform/db/generated/client';
import { BATCH, candidates, lastIndexed } from './search-index';
import { folded, textsOf } from './shown-entry';

/** One query covers at most this many ids, because SQLite blocks the event loop while it reads. */
const WINDOW = 100_000;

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

/** Splits the ids above `gt` and up to `lte` into windows, newest first. */
function* windows(gt: number, lte: number): Generator<{ gt: number; lte: number }> {
  for (let top = lte; top > gt; top -= WINDOW) yield { gt: Math.max(gt, top - WINDOW), lte: top };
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
  const top = Math.min(before - 1, newest?.id ?? 0);
  const indexed = text ? Math.min(await lastIndexed(), top) : 0;
  for (const window of windows(indexed, top))
    for (let { lte } = window; lte > window.gt; ) {
      const entries = await read({ ...window, lte });
      yield entries;
      lte = (entries[take - 1]?.id ?? 0) - 1;
    }
  for (const window of windows(0, indexed)) {
    for await (const ids of candidates(text, window))
      for (let at = 0; at < ids.length; at += take) yield await read({ in: ids.slice(at, at + take) });
    // The caller pauses after each batch.
    yield [];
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
      if (text && ![...textsOf(entry)].some((each) => folded(each).includes(wanted))) continue;
      if (rows.length === size) return { rows, next: rows.at(-1)?.id };
      rows.push(entry);
    }
    await setImmediate(undefined, { signal });
  }
  return { rows };
}
