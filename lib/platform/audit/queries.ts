import 'server-only';
import { z } from 'zod';
import { type Access, can, visibleClusters } from '@/lib/core/access/access';
import { dayBegins, isZone } from '@/lib/core/format/zones';
import { Day } from '@/lib/core/input/dates';
import { zoneRule } from '@/lib/core/input/patterns';
import { MAX_STORED_INTEGER } from '@/lib/core/input/stored-integer';
import { db } from '@/lib/platform/db/client';
import type { AuditEntry, Prisma } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { outcomeIs } from './outcomes';
import { isDifference } from './sentences';

const dayMs = 86_400_000;
const ranges = { day: dayMs, week: 7 * dayMs, month: 30 * dayMs };

export const AuditFilter = z.object({
  text: z.string().max(200).optional(),
  action: z.string().max(100).optional(),
  outcome: z.enum(['ok', 'refused', 'failed', 'begun']).optional(),
  /** A period that ends now. `from` and `to` apply only if this is absent. */
  range: z.enum(['day', 'week', 'month']).optional(),
  from: Day.optional(),
  to: Day.optional(),
  /** The user's time zone, which sets the day boundaries. */
  zone: z.string().max(60).refine(isZone, zoneRule).optional(),
  before: z.coerce.number().int().min(0).max(MAX_STORED_INTEGER).optional(),
});
export type AuditFilter = z.infer<typeof AuditFilter>;

function timeOf({ range, from, to, zone }: AuditFilter) {
  if (range) return { at: { gte: new Date(Date.now() - ranges[range]) } };
  const dayAfter = to && new Date(Date.parse(to) + dayMs).toISOString().slice(0, 10);
  return {
    at: {
      ...(from && { gte: new Date(dayBegins(from, zone)) }),
      ...(dayAfter && { lt: new Date(dayBegins(dayAfter, zone)) }),
    },
  };
}

/** Returns the Prisma filter for an action, an outcome and a period. */
export const whereOf = (filter: AuditFilter): Prisma.AuditEntryWhereInput => ({
  ...timeOf(filter),
  ...(filter.action && { action: { startsWith: filter.action } }),
  ...(filter.outcome && outcomeIs(filter.outcome)),
});

/** Returns a Prisma filter for the entries that a user sees: all, or those about their clusters. */
export function visibleEntries(access: Access): { objectType?: string; objectId?: { in: string[] } } {
  const objectId = visibleClusters(access);
  return objectId ? { objectType: 'cluster', objectId } : {};
}

function hiddenDetails(entry: AuditEntry, access: Access, userId: string | undefined): string[] {
  const isOwn = userId !== undefined && entry.userId === userId;
  const hidden: string[] = [];
  if (!can(access, 'viewer')) {
    if (entry.action === 'health-report.schedule') hidden.push('channels');
    // An error was written for the entry's user, and may name another cluster.
    if (!isOwn && (entry.details as { code?: unknown }).code) hidden.push('reason');
  }
  // `query` is a script that the entry's user stopped, so it is another user's.
  if (!can(access, 'administrator', entry.objectType === 'cluster' ? entry.objectId : null))
    hidden.push('query', ...(isOwn ? [] : ['script']));
  return hidden;
}

/**
 * Returns what a user may see of an entry. A script's text is for its author and the cluster's administrators. The
 * names of alert channels and the texts of other users' errors are for users of all clusters.
 */
export function visiblePart(entry: AuditEntry, access: Access, userId: string | undefined): AuditEntry {
  if (!entry.details) return entry;
  const hidden = hiddenDetails(entry, access, userId);
  const isShown = (change: unknown): boolean =>
    !isDifference(change) || !hidden.includes(change.field[0] ?? '');
  const shown = Object.entries(entry.details)
    .filter(([key]) => !hidden.includes(key))
    .map(([key, value]) => [key, key === 'changes' && Array.isArray(value) ? value.filter(isShown) : value]);
  return { ...entry, details: Object.fromEntries(shown) };
}

/** Returns the actions that occur, for the filter's list. */
export async function auditActions(access: Access): Promise<string[]> {
  const where = visibleEntries(access);
  if (where.objectId) {
    const found = await db().auditEntry.groupBy({ by: ['action'], where, orderBy: { action: 'asc' } });
    return found.map(({ action }) => action);
  }
  return allActions();
}

/** One index look-up per action. Grouping would read every entry. */
const allActions = sharedValue('page-audit-actions', async (): Promise<string[]> => {
  const actions: string[] = [];
  for (;;) {
    const next = await db().auditEntry.findFirst({
      where: { action: { gt: actions.at(-1) ?? '' } },
      select: { action: true },
      orderBy: { action: 'asc' },
    });
    if (!next) return actions;
    actions.push(next.action);
  }
});
