import type { Found, HealthCheck } from '@/lib/alerts/checks/health-only/check';
import { healthChecks } from '@/lib/alerts/checks/health-only/list';
import { type Observation, observe, observeGone } from '@/lib/alerts/checks/judge';
import { type AlertKind, checkOf, checks, type Topic } from '@/lib/alerts/checks/list';
import { subjectHref } from '@/lib/alerts/checks/present';
import type { Severity } from '@/lib/alerts/severity';
import type { Text } from '@/lib/core/text';
import type { HealthFacts } from '../facts';
import type { CheckState, Problem } from '../problem';

type Seen = Omit<Observation, 'state'>;

const idOf = ({ kind, subject }: Pick<Seen, 'kind' | 'subject'>): string => `${kind} ${subject}`;

/** Turning a rule off, or delaying it, stops its messages but not the problem. */
function observed({ scene, rules, alerts }: HealthFacts): Seen[] {
  const all = rules.map((rule) => ({
    ...rule,
    enabled: true,
    threshold: checks[rule.kind].healthThreshold ?? rule.threshold,
  }));
  const observations = observe(scene, all);
  const open = alerts.map(
    ({ rule, subject, severity, message, seen, raisedAt }): Seen => ({
      kind: rule as AlertKind,
      subject,
      severity: severity as Severity,
      message: message as unknown as Text,
      seen,
      at: raisedAt.getTime(),
    }),
  );
  const states = new Map(
    [...observeGone(scene, open), ...observations].map((each) => [idOf(each), each.state]),
  );
  return [
    ...observations.filter(({ state }) => state === 'bad'),
    // An open alert stands until Deck sees that it is over.
    ...open.filter((each) => (states.get(idOf(each)) ?? 'between') === 'between'),
  ];
}

type Declared = Omit<HealthCheck<Topic>, 'judge'>;

function problemOf(key: string, check: Declared, found: Found, at: number): Problem {
  const { name: title, page, severity = 'warning', ...declared } = check;
  return {
    subject: '',
    ...declared,
    ...found,
    key,
    title,
    level: found.severity ?? severity,
    names: found.affects ?? found.names,
    nature: found.nature ?? check.nature,
    at: found.at ?? at,
    href: found.page ?? page,
  };
}

/** Returns what the checks that are alert rules find now. */
export function alertProblems(facts: HealthFacts, readings: CheckState[]): Problem[] {
  const { clusterId, scene, rules, hosts, alerts } = facts;
  const raised = new Map(
    alerts.map(({ rule, subject, raisedAt }) => [`${rule} ${subject}`, raisedAt.getTime()]),
  );
  return observed(facts).flatMap((found): Problem | [] => {
    const { kind, subject, seen, names } = found;
    const check = checkOf(kind);
    if (!check?.source) return [];
    const { name, nature, source, fixPage } = check;
    const hostId = hosts.find(({ address }) => address === subject)?.id;
    const page =
      subjectHref({ cluster: { id: clusterId }, rule: kind, subject, seen, names, hostId }, fixPage) ?? '';
    const area = source === 'clocks' ? 'hosts' : source;
    const severity = rules.find((rule) => rule.kind === kind)?.severity;
    const at = readings.find((each) => each.name === source)?.at ?? scene.now;
    return {
      ...problemOf(kind, { name, nature, area, page, severity }, found, at),
      raisedAt: raised.get(idOf(found)),
    };
  });
}

/** Returns what the other checks find now. */
export const otherProblems = (facts: HealthFacts): Problem[] =>
  Object.entries(healthChecks).flatMap(([key, { judge, ...check }]) =>
    judge(facts.scene, facts).map((found) => problemOf(key, check, found, facts.scene.now)),
  );
