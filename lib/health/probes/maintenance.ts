import { checkOf } from '@/lib/alerts/checks/list';
import { keepsDown, type Maintenance } from '@/lib/cluster/records/maintenance';
import type { ProbeOutcome, ProbeProblem } from '@/lib/monitoring/probes/results';

const why = { en: 'A host was in maintenance during this check.', zh: '检查时有主机正在维护。' };

/** Turns what a maintenance explains into gaps. It is not stored, or it would raise an alert once the host is back. */
export function withoutMaintenance({ problems, gaps }: ProbeOutcome, all: Maintenance[]): ProbeOutcome {
  const hosts = all.filter(keepsDown);
  const isExpected = ({ rule, subject }: ProbeProblem): boolean =>
    hosts.some((host) => checkOf(rule)?.isProbeExcused?.(host, subject));
  return {
    problems: problems.filter((each) => !isExpected(each)),
    gaps: [...gaps, ...problems.filter(isExpected).map(({ subject }) => ({ subject, why }))],
  };
}
