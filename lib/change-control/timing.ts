import 'server-only';
import type { Actor } from '@/lib/platform/audit/write';
import type { Freeze } from './calendar';
import { badStartTime, overrideForbidden } from './errors';
import { impactOf } from './impact';
import type { ExaminedIntent } from './intent';
import type { ChangeRules } from './policy-schema';
import { identityOf, withRole } from './rights';
import { freezeOf } from './rules';
import type { Override } from './store';

const MAX_AHEAD_MS = 30 * 86_400_000;

/** Parses a start time. Throws CHANGE-START-TIME if it has passed or is too far ahead. */
export function startTimeOf(startAt: string | undefined): Date | undefined {
  if (startAt === undefined) return undefined;
  const at = new Date(startAt);
  const ahead = at.getTime() - Date.now();
  if (ahead <= 0) throw badStartTime({ en: 'The start time has already passed.', zh: '开始时间已过。' });
  if (ahead > MAX_AHEAD_MS)
    throw badStartTime({
      en: 'The start time must be within the next 30 days.',
      zh: '开始时间必须在 30 天以内。',
    });
  return at;
}

/** Returns the freeze that would block a plan at a moment. */
export function blockingFreeze(
  rules: ChangeRules,
  { plan, overridden }: ExaminedIntent,
  at?: Date,
): Freeze | undefined {
  const freeze = impactOf(plan) === 'disruptive' ? freezeOf(rules, at?.getTime()) : undefined;
  return freeze?.to === overridden?.to ? undefined : freeze;
}

/** Turns a reason into an override of one freeze. Throws CHANGE-OVERRIDE-FORBIDDEN unless the actor is an administrator. */
export async function overrideOf(
  clusterId: string,
  freeze: Freeze | undefined,
  reason: string | undefined,
  actor: Actor,
): Promise<Override | undefined> {
  if (!freeze || !reason?.trim()) return undefined;
  if (!(await withRole(actor, clusterId, 'administrator'))) throw overrideForbidden();
  return { by: identityOf(actor), reason, until: freeze.to };
}

/** Returns the override if the freeze it was given for still lasts at that moment. */
export const overrideAt = (override: Override | null, at = new Date()): Override | undefined =>
  override && (override.until === null || at.getTime() < override.until) ? override : undefined;
