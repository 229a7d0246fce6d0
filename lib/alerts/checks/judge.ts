// Runs the checks. Pure.

import type { Severity } from '../severity';
import type { Observed, Scene } from './check';
import { type AlertKind, checkOf, checks, type Rule } from './list';
import { allClear } from './results';

/** The subject is an alias, an address, a job, or empty for the cluster itself. */
export type Observation = Observed & { kind: AlertKind; subject: string };

type Open = Pick<Observation, 'kind' | 'subject'>;
type Told = Open & Pick<Observation, 'message' | 'seen' | 'severity'>;

export type AlertEvent =
  | (Told & { type: 'raise'; severity: Severity; at?: number })
  | (Told & { type: 'change'; isWorse: boolean })
  | (Open & { type: 'clear' });

/** Returns the results for each enabled rule, without those that are excused. */
export function observe(scene: Scene, rules: Rule[]): Observation[] {
  return rules.flatMap((rule) => {
    const { judge, isExcused } = checks[rule.kind];
    return (rule.enabled && judge ? [...judge(scene, rule)] : [])
      .filter((result) => !isExcused?.(scene, result))
      .map((result) => ({ kind: rule.kind, subject: '', ...result }));
  });
}

/** Returns `good` results for those of these unobserved alerts that are over. Nothing else would ever clear them. */
export const observeGone = (scene: Scene, open: Open[]): Observation[] =>
  open
    .filter(({ kind, subject }) => scene.status?.nodes.length && checkOf(kind)?.isOver?.(scene, subject))
    .map(({ kind, subject }) => ({ ...allClear(subject), kind, subject }));

/** Returns all that raises, changes or clears a cluster's alerts. */
export function judgeAlerts(scene: Scene, rules: Rule[], open: Open[]): Observation[] {
  const results = observe(scene, rules).filter(({ isQuiet }) => !isQuiet);
  const judged = new Set(results.map(({ kind, subject }) => `${kind} ${subject}`));
  const others = open.filter(({ kind, subject }) => !judged.has(`${kind} ${subject}`));
  return [...results, ...observeGone(scene, others)];
}
