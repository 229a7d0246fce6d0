import { type Observation, observe, observeGone } from '@/lib/alerts/checks/judge';
import { type AlertKind, checkOf, checks } from '@/lib/alerts/checks/list';
import { subjectHref } from '@/lib/alerts/checks/present';
import type { Severity } from '@/lib/alerts/severity';
import type { Text } from '@/lib/core/text';
import { areaOf } from '../checks';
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

/** Returns what the checks that also alert find now. */
export function alertProblems(facts: HealthFacts, readings: CheckState[]): Problem[] {
  const { clusterId, scene, rules, hosts, alerts } = facts;
  const raised = new Map(
    alerts.map(({ rule, subject, raisedAt }) => [`${rule} ${subject}`, raisedAt.getTime()]),
  );
  return observed(facts).flatMap((found): Problem | [] => {
    const { kind, subject, seen } = found;
    const check = checkOf(kind);
    if (!check?.source) return [];
    const hostId = hosts.find(({ address }) => address === subject)?.id;
    return {
      ...found,
      key: kind,
      area: check.source === 'runs' ? 'runs' : areaOf(check.source),
      level: found.severity ?? rules.find((rule) => rule.kind === kind)?.severity ?? 'warning',
      nature: found.nature ?? check.nature,
      title: check.name,
      names: found.affects ?? found.names,
      at: found.at ?? readings.find(({ name }) => name === check.source)?.at ?? scene.now,
      raisedAt: raised.get(idOf(found)),
      href:
        subjectHref({ cluster: { id: clusterId }, rule: kind, subject, seen, hostId }, check.fixPage) ?? '',
    };
  });
}
