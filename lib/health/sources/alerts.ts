import { subjectHref } from '@/lib/alerts/href';
import { kinds } from '@/lib/alerts/kinds';
import { observe, observeGone } from '@/lib/alerts/observe';
import type { AlertKind, Observation, Severity } from '@/lib/alerts/types';
import type { Text } from '@/lib/core/text';
import { probeOf } from '@/lib/monitoring/probes/results';
import { areaOf } from '../checks';
import type { HealthFacts } from '../facts';
import type { CheckName, CheckState, Problem } from '../problem';
import { alertRemedy } from './alert-remedy';

/** The check whose result each rule reads. The first match counts, and the other rules read the node status. */
const READS: [RegExp, CheckName | 'runs'][] = [
  [/^ssh-/, 'readiness'],
  [/^clock-/, 'clocks'],
  [/^replica-/, 'replicas'],
  [/^licence-/, 'licence'],
  [/^(config|restart)-/, 'configuration'],
  [/^(backup|table|restore|database|offsite)-/, 'backups'],
  [/^(job|work|stream|replication)-/, 'streams'],
  [/^log-/, 'logs'],
  [/^run-/, 'runs'],
];

/** An alert links to its evidence. These are fixed elsewhere. */
const FIX_PAGES: Partial<Record<AlertKind, string>> = {
  'node-down': '',
  'start-at-risk': '/hosts',
  'directory-unwritable': '/hosts',
  'peer-unreachable': '/hosts',
  'removed-node-running': '/hosts',
  'read-failed': 'logs',
  'write-failed': 'logs',
  'databases-missing': '',
  'disk-low': 'data',
  'memory-high': 'work',
  'replica-damaged': 'data/replicas',
  'licence-expired': 'licence',
  'licence-expiring': 'licence',
  'config-drift': 'config/drift',
  'restart-pending': 'config/revisions',
};

/** Good news, and what the page lists as "not checked". */
const NO_PROBLEM: string[] = ['run-ended', 'status-stale', 'service-unknown'];

type Seen = Omit<Observation, 'state'> & { at?: number };

const idOf = ({ kind, subject }: Pick<Seen, 'kind' | 'subject'>): string => `${kind} ${subject}`;

/** Turning a rule off, or delaying it, stops its messages but not the problem. */
function observed({ scene, rules, alerts }: HealthFacts): Seen[] {
  const all = rules.map((rule) => ({
    ...rule,
    enabled: true,
    threshold: rule.kind === 'restart-pending' ? 0 : rule.threshold,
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
  // The rule skips a node during and just after a run.
  for (const { alias, health } of scene.status?.nodes ?? [])
    if (health === 'running') states.set(idOf({ kind: 'node-down', subject: alias }), 'good');
  return [
    ...observations.filter(({ state }) => state === 'bad'),
    // An open alert stands until Deck sees that it is over.
    ...open.filter((each) => (states.get(idOf(each)) ?? 'between') === 'between'),
  ].filter(({ kind }) => kind in kinds && !NO_PROBLEM.includes(kind));
}

/** Returns what the alert rules find now. */
export function alertProblems(facts: HealthFacts, checks: CheckState[]): Problem[] {
  const { clusterId, scene, rules, hosts } = facts;
  return observed(facts).map(({ kind, subject, severity, message, seen, names, at, remedy }): Problem => {
    const check = probeOf(kind) ?? READS.find(([pattern]) => pattern.test(kind))?.[1] ?? 'nodes';
    const hostId = hosts.find(({ address }) => address === subject)?.id;
    return {
      key: kind,
      area: check === 'runs' ? check : areaOf(check),
      level: severity ?? rules.find((rule) => rule.kind === kind)?.severity ?? 'warning',
      title: kinds[kind].name,
      subject,
      names: kind === 'config-drift' ? scene.facts.drift : names,
      message,
      seen,
      at: at ?? checks.find(({ name }) => name === check)?.at ?? scene.now,
      remedy: remedy ?? alertRemedy(kind),
      href:
        (seen.includes(`START-INSTALLATION: ${subject}`) ? `health#rebuild=${subject}` : FIX_PAGES[kind]) ??
        subjectHref({ cluster: { id: clusterId }, rule: kind, subject, seen, hostId }) ??
        '',
    };
  });
}
