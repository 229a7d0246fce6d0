// Decides which stored incident a new alert belongs to, so that one failure is reported once. Start reading at
// `incidentFor`. Pure; times in ms.
//
// A stored incident groups alerts for people, and keeps its id. A cause is what the cluster's state shows in one
// sample, and changes its name on the way: unresponsive, down, starting. The two are matched by their nodes.
import type { Alert } from '@/lib/platform/db/generated/client';
import type { Incident as Cause } from '@/lib/state/answers';
import { incidentBehind, occurrenceOf, sharesMessage } from '../checks/causes';
import type { Occurrence, PlacedNode } from '../checks/links';
import type { Severity } from '../severity';
import type { Sample, Situation } from './samples';
import {
  courseOf,
  holding,
  isAboutAvailability,
  isAboutNodes,
  isAboutService,
  isCritical,
  isRecord,
  type Stored,
} from './stored';

/** Deck may notice a cause and its effects this far apart. */
const LAG_MS = 3 * 60_000;
/** Causes that begin within this time count as simultaneous, and the one listed first is chosen. */
const TOGETHER_MS = 30_000;

export const asOccurrence = (alert: Alert, nodes: PlacedNode[]): Occurrence =>
  occurrenceOf({ ...alert, severity: alert.severity as Severity }, nodes);

/** Returns the nodes that an alert's subject names: one node, or all on a host. */
export const aliasesOf = (alert: Alert, nodes: PlacedNode[]): string[] =>
  asOccurrence(alert, nodes).nodes.map(({ alias }) => alias);

export const overlap = (some: string[], others: string[]): boolean =>
  some.some((each) => others.includes(each));

/** Returns every node that an incident has been about. */
const aliasesIn = (incident: Stored, nodes: PlacedNode[]): string[] => [
  ...(courseOf(incident)?.nodes ?? []),
  ...incident.alerts.filter(isAboutNodes).flatMap((alert) => aliasesOf(alert, nodes)),
];

/** Leaves out the causes that are planned or over. */
const faultsIn = (sample: Sample): Cause[] => sample.incidents.filter(({ level }) => level !== 'info');

/** Returns the critical cause that began last, because it has turned the earlier ones into an outage. */
export function causeOfOutage({ incidents, at }: Sample): Cause | undefined {
  let last: Cause | undefined;
  for (const cause of incidents.filter(({ level }) => level === 'critical'))
    if (!last || (cause.since ?? at) > (last.since ?? at) + TOGETHER_MS) last = cause;
  return last;
}

/** Returns the cause in a sample that explains an alert. */
export function causeOfAlert(
  alert: Alert,
  sample: Sample | undefined,
  nodes: PlacedNode[],
): Cause | undefined {
  if (!sample) return undefined;
  const ofOutage = isAboutService(alert) ? causeOfOutage(sample) : undefined;
  return ofOutage ?? incidentBehind(asOccurrence(alert, nodes), faultsIn(sample), nodes);
}

/** Returns the causes in a sample that explain an incident's open alerts, or that keep its nodes out. */
export function causesOfIncident(incident: Stored, sample: Sample, nodes: PlacedNode[]): Cause[] {
  // Old alerts that are not about availability are left out. Otherwise a new failure that could also explain an old
  // warning would be filed under that warning's incident.
  const mayShareCause = (alert: Alert): boolean =>
    isAboutAvailability(alert) || incident.course !== null || sample.at - +alert.raisedAt < LAG_MS;
  const ofAlerts = holding(incident.alerts)
    .filter(mayShareCause)
    .map((alert) => causeOfAlert(alert, sample, nodes));
  const aliases = aliasesIn(incident, nodes);
  return faultsIn(sample).filter((cause) => ofAlerts.includes(cause) || overlap(cause.nodes, aliases));
}

/** While the leader keeps changing, a different controller drops out each time, and clients fail until the election. */
export function isAnotherElection(alert: Alert, { alerts }: Stored, nodes: PlacedNode[]): boolean {
  const isControllerDown =
    alert.rule === 'node-down' && asOccurrence(alert, nodes).nodes.some(({ role }) => role === 'controller');
  return (
    (isControllerDown || alert.rule === 'no-leader' || alert.rule === 'service-down') &&
    alerts.some(({ rule, subject, clearedAt }) => rule === 'node-unstable' && subject === '' && !clearedAt)
  );
}

const isRecent = (time: Date | null, at: number): boolean => !time || at - +time <= LAG_MS;

/**
 * An open incident accepts any alert. A closed one accepts a returning problem until it is settled by its all-clear
 * message. It also accepts a late record of a past event, such as a restart, unless that is critical and needs a message.
 */
function acceptsAlert({ closedAt, isSettled }: Stored, alert: Alert, at: number): boolean {
  if (!closedAt) return true;
  return isRecord(alert) ? isRecent(closedAt, at) && !isCritical(alert) : !isSettled;
}

/** Returns whether the checks declare an earlier alert as the cause of a new one or, if it is recent, as its effect. */
function areLinked(earlier: Alert, alert: Alert, nodes: PlacedNode[], at: number): boolean {
  if (!isRecent(earlier.clearedAt, at)) return false;
  const first = asOccurrence(earlier, nodes);
  const second = asOccurrence(alert, nodes);
  return (
    sharesMessage(first, second, nodes) ||
    (isRecent(earlier.raisedAt, at) && sharesMessage(second, first, nodes))
  );
}

/** Returns the incident that a new alert belongs to, among the cluster's recent ones. */
export function incidentFor(
  alert: Alert,
  recent: Stored[],
  { nodes, samples }: Situation,
  at: number,
): Stored | undefined {
  const sample = samples.at(-1);
  const cause = causeOfAlert(alert, sample, nodes);
  const aliases = isAboutNodes(alert) || alert.rule === 'node-restarted' ? aliasesOf(alert, nodes) : [];
  const candidates = recent.filter((incident) => acceptsAlert(incident, alert, at));
  const sharesNode = (incident: Stored) => overlap(aliases, aliasesIn(incident, nodes));
  const sharesCause = (incident: Stored) =>
    sample && cause && causesOfIncident(incident, sample, nodes).includes(cause);
  const hasLinkedAlert = ({ alerts }: Stored) =>
    alerts.some((earlier) => areLinked(earlier, alert, nodes, at));
  const isAlsoAboutService = ({ alerts }: Stored) => isAboutService(alert) && alerts.some(isAboutService);
  // The strongest reason comes first.
  return (
    candidates.find((incident) => isAnotherElection(alert, incident, nodes)) ??
    candidates.find(sharesNode) ??
    candidates.find(sharesCause) ??
    candidates.find(hasLinkedAlert) ??
    candidates.find(isAlsoAboutService)
  );
}
