// What a source of the Health page returns. Sources translate the results of existing checks and judge nothing anew.

import type { Nature } from '@/lib/alerts/checks/check';
import type { Related } from '@/lib/alerts/checks/links';
import type { Topic } from '@/lib/alerts/checks/list';
import type { Finding } from '@/lib/core/findings/finding';
import { defaultRemedy } from '@/lib/core/remedies/remedies';
import type { Text } from '@/lib/core/text';
import type { Area, Evidence, HealthEntry } from './types';

/** One occurrence. Problems with the same key become one entry. `href` is absolute, or relative to the cluster. */
export interface Problem
  extends Evidence,
    Related<Topic>,
    Pick<HealthEntry, 'key' | 'area' | 'level' | 'title' | 'nextStep'> {
  /** What the message lists. An accepted risk covers only the names that it was accepted for. */
  names?: string[];
  /** The key of another problem, whose entry includes this one. */
  partOf?: string | undefined;
  incident?: string | undefined;
  /** A risk by default. */
  nature?: Nature | undefined;
  /** When its alert was raised. */
  raisedAt?: number | undefined;
}

export type CheckName = Exclude<Area, 'notifications' | 'runs'> | 'clocks';

/** A part of the cluster that a check could not see. */
export interface Gap {
  subject: string;
  why: Text;
  href?: string;
  /** `broken` if Deck therefore cannot tell whether clients are served. */
  nature?: Nature;
}

/** When a check last had a result, and what it missed. */
export interface CheckState {
  name: CheckName;
  at?: number;
  /** If it differs from the usual interval. */
  everyMs?: number | undefined;
  /** How long it pauses because its scans are slow. */
  pauseMs?: number;
  gaps: Gap[];
}

export interface Source {
  problems: Problem[];
  checks: CheckState[];
}

type Place = Pick<Problem, 'area' | 'href' | 'at'> & Partial<Problem>;

export function fromFinding(found: Finding, place: Place): Problem {
  const { rule, severity, message, seen, remedy, alias, host, file } = found;
  return {
    key: rule,
    level: severity === 'error' ? 'critical' : severity,
    title: message,
    subject: alias ?? host ?? file ?? '',
    message,
    seen,
    remedy: remedy ?? defaultRemedy(rule, severity === 'info'),
    ...place,
  };
}

/** Returns the earliest time, or undefined if one is missing. */
export const oldest = (times: (number | undefined)[]): number | undefined =>
  times.length === 0 || times.includes(undefined) ? undefined : Math.min(...(times as number[]));
