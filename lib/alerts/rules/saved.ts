// What a form saves: the value behind a version, a conflict and an audit entry.
import type { Rule } from '../checks/list';

export function savedRule({ enabled, severity, threshold, forS, clearS }: Rule): Omit<Rule, 'kind'> {
  return { enabled, severity, threshold, forS, clearS };
}

/** A cluster without its own limit has no row. */
export const savedThreshold = (row?: { threshold: number } | null) => ({ threshold: row?.threshold ?? null });
