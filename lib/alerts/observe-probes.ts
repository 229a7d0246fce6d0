import { type ProbeResult, probeOf } from '@/lib/monitoring/probes/results';
import type { Facts, Observed, Rule, Scene } from './types';

function resultFor(kind: string, { probes }: Facts): ProbeResult | undefined {
  const name = probeOf(kind);
  return name && probes?.[name];
}

export function observeProbe({ facts }: Scene, { kind }: Rule): Observed[] {
  return (resultFor(kind, facts)?.problems ?? []).flatMap(({ rule, ...problem }) =>
    rule === kind ? { ...problem, state: 'bad' } : [],
  );
}

/** Returns whether a probe has checked this subject, so that its silence clears an alert. */
export const isProbed = (kind: string, subject: string, facts: Facts): boolean =>
  resultFor(kind, facts)?.gaps.every((gap) => gap.subject !== '' && gap.subject !== subject) ?? false;
