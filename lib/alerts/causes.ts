// Which problems of a cluster follow from which. Messages, the Alerts page and Health all group by this table.
import { hasMajority } from '@/lib/core/majority';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import type { NodeSpec } from '@/lib/core/topology/spec';
import type { Cause, Incident } from '@/lib/state/answers';
import { type Severity, severities } from './types';

export type PlacedNode = Pick<NodeSpec, 'alias' | 'host' | 'role'>;

/** What a check cannot do without: every host over SSH, every node, a leader, or at least one data node. */
export type Need = 'hosts' | 'nodes' | 'leader' | 'data-node';

export interface Occurrence {
  /** An alert rule, the key of a Health entry, or an incident's cause. A log alert adds its pattern. */
  topic: string;
  subject: string;
  severity: Severity;
  /** The nodes that its subject names. */
  nodes: PlacedNode[];
  seen: string;
  raisedAt: number;
  /** For a check that has missed the cluster as a whole: whose absence could be the reason. */
  needs?: Need[] | undefined;
}

/**
 * How an effect relates to its cause. With any of them, it is filed under the cause's incident.
 * - `restates`: it is evidence in the cause's Health entry, and needs no message of its own.
 * - `details`: it is evidence in that entry, but has its own message.
 * - `follows`: it has its own entry, but needs no message.
 * - `worsens`: it has its own entry and is always sent, with the cause if possible.
 */
type Relation = 'restates' | 'details' | 'follows' | 'worsens';
type Condition = (cause: Occurrence, effect: Occurrence, all: PlacedNode[]) => boolean;
type Link = [causes: string[], effects: string[], Relation, Condition];

const SOON_MS = 15 * 60_000;

const always: Condition = () => true;
const sameNodes: Condition = (cause, { nodes }) =>
  nodes.length > 0 && nodes.every((node) => cause.nodes.includes(node));
/** The effect is about some of the cause's nodes, or about the whole cluster. */
const overlaps: Condition = (cause, { subject, nodes }) =>
  subject === '' || nodes.some((node) => cause.nodes.includes(node));
/** The alert lists one restart per line. A crash loop is worse than one crash. */
const oneRestart: Condition = (cause, effect, all) =>
  sameNodes(cause, effect, all) && !effect.seen.includes('\n');
const ofSshLogin: Condition = (_, { subject }) => subject.endsWith(' ssh');
const aController: Condition = ({ nodes }) => nodes.some(holdsMetadata);
const allControllers: Condition = ({ nodes }, _, all) =>
  nodes.length > 0 && all.filter(holdsMetadata).every((node) => nodes.includes(node));
const aDataNode: Condition = ({ nodes }) => nodes.some(holdsData);
const aWorker: Condition = ({ nodes }) => nodes.some(({ role }) => role !== 'agent' && role !== 'controller');
/** Where Deck cannot see the connection, only timing suggests one. */
const soonAfter: Condition = (cause, effect) => effect.raisedAt - cause.raisedAt < SOON_MS;
const mildAfter =
  (when: Condition): Condition =>
  (cause, effect, all) =>
    effect.severity !== 'critical' && when(cause, effect, all) && soonAfter(cause, effect, all);

const ADDS_TO_LACK: Record<Need, Condition> = {
  hosts: always,
  nodes: always,
  leader: aController,
  'data-node': aDataNode,
};
/** A check has missed some of the cause's nodes, or lacks one of these because of it. */
const keepsFromChecking =
  (...affected: Need[]): Condition =>
  (cause, effect, all) =>
    effect.subject === ''
      ? affected.some((need) => effect.needs?.includes(need) && ADDS_TO_LACK[need](cause, effect, all))
      : overlaps(cause, effect, all);
const needsLeader: Condition = (_, { subject, needs = [] }) => subject !== '' || needs.includes('leader');

const incident = (...causes: Cause[]): string[] => causes.map((cause) => `incident ${cause}`);

/** Any incident, as far as it keeps nodes out of service. */
const NODES_OUT = 'nodes-out';
const DOWN = ['host-unreachable', 'node-down', 'node-stopped', NODES_OUT];
const SILENT = incident('host-unreachable', 'host-lost', 'host-hidden');
const UNWRITABLE = ['directory-unwritable', ...incident('host-unwritable')];
const UNCHECKED = 'not-checked';
const OF_NODES: Need[] = ['nodes', 'leader', 'data-node'];
export const LEADERLESS = ['quorum-lost', 'no-leader'];
export const QUERIES = ['read-failed', 'write-failed'];
export const FULL_IN_LOG = 'log-line disk-full';

const LINKS: Link[] = [
  [SILENT, ['host-unreachable', 'ssh-failed', 'backup-unreachable'], 'follows', overlaps],
  [incident('host-without-ssh'), ['ssh-failed', 'backup-unreachable'], 'follows', overlaps],
  [incident('host-without-ssh'), ['login-rejected'], 'follows', ofSshLogin],
  [incident('host-cut-off'), ['peer-unreachable'], 'follows', always],
  [incident('host-rebooted'), ['node-restarted'], 'follows', oneRestart],
  [incident('host-emptied'), ['start-at-risk', 'databases-missing'], 'follows', overlaps],
  [incident('host-unwritable'), ['directory-unwritable'], 'follows', overlaps],
  [incident('hosts-changed'), ['hosts-changed'], 'follows', overlaps],
  [incident('maintenance'), ['host-maintenance', 'maintenance-overdue'], 'follows', always],
  [incident('no-leader'), [...LEADERLESS, ...QUERIES, 'status-stale'], 'follows', always],
  [incident('replicas-missing'), ['replica-damaged', 'replica-recovering', ...QUERIES], 'follows', always],
  [incident('queries-failing'), [...QUERIES, 'databases-missing'], 'follows', always],
  [incident('unfinished'), ['run-failed', 'upgrade-unfinished', 'upgrade-open'], 'follows', always],
  [[NODES_OUT], ['host-unreachable', 'node-down', 'node-stopped'], 'follows', overlaps],
  [[NODES_OUT, ...SILENT], ['backup-blocked'], 'follows', aDataNode],

  [[...SILENT, ...incident('host-emptied')], [UNCHECKED], 'follows', keepsFromChecking('hosts', ...OF_NODES)],
  [
    incident('host-without-ssh', 'hosts-changed', 'maintenance'),
    [UNCHECKED],
    'follows',
    keepsFromChecking('hosts'),
  ],
  [incident('no-leader'), [UNCHECKED], 'follows', needsLeader],
  [[NODES_OUT], [UNCHECKED], 'follows', keepsFromChecking(...OF_NODES)],

  [['host-unreachable'], ['node-down', 'ssh-failed'], 'follows', sameNodes],
  [[...DOWN, ...SILENT, 'status-stale'], ['service-unknown'], 'follows', always],
  [DOWN, ['node-restarted'], 'follows', oneRestart],
  [DOWN, ['quorum-at-risk'], 'restates', aController],
  [DOWN, ['status-stale', ...QUERIES], 'follows', allControllers],
  [DOWN, ['stream-lost', 'stream-backlog'], 'follows', mildAfter(aWorker)],
  [DOWN, ['replica-damaged'], 'follows', mildAfter(aDataNode)],
  [DOWN, [...LEADERLESS, 'status-stale'], 'worsens', aController],
  [DOWN, QUERIES, 'worsens', aDataNode],
  [['quorum-lost'], ['no-leader', 'quorum-at-risk'], 'restates', always],
  [LEADERLESS, ['status-stale', ...QUERIES], 'follows', always],
  [UNWRITABLE, ['disk-low', FULL_IN_LOG], 'follows', sameNodes],
  [UNWRITABLE, ['write-failed', 'H-DSK-02'], 'restates', soonAfter],
  [UNWRITABLE, ['stream-failing'], 'follows', soonAfter],
  [UNWRITABLE, ['node-down'], 'worsens', sameNodes],
  [['databases-missing'], ['read-failed'], 'restates', soonAfter],
  [['databases-missing'], ['write-failed'], 'follows', soonAfter],
  [['peer-unreachable'], QUERIES, 'restates', soonAfter],
  [['peer-unreachable'], LEADERLESS, 'worsens', always],

  [['stream-stuck'], ['stream-backlog', 'stream-queue-full'], 'details', always],
  [['restore-drill-failed'], ['restore-drill-overdue'], 'details', always],
  [['table-backup-failed'], ['backup-blocked'], 'details', always],
  [['no-backup-policy'], ['database-unprotected'], 'details', always],
  [['replica-damaged'], ['replica-recovering'], 'details', always],
  [['upgrade-unfinished'], ['run-failed'], 'details', always],
  [['disk-low'], ['INSPECT-DISK-FILLING'], 'details', always],
  [['start-at-risk'], ['CONTAINER-COMPOSE', 'V-FIL-01'], 'details', always],
  [['config-drift'], ['V-FIL-06'], 'details', always],
  [['clock-skew'], ['V-NET-10'], 'details', always],
];

const linksWith = (...relations: Relation[]): Link[] => LINKS.filter(([, , how]) => relations.includes(how));
const IN_ONE_ENTRY = linksWith('restates', 'details');

const holds =
  (links: Link[]): Condition =>
  (cause, effect, all) =>
    links.some(
      ([causes, effects, , when]) =>
        causes.includes(cause.topic) && effects.includes(effect.topic) && when(cause, effect, all),
    );

export const sharesMessage: Condition = holds(linksWith('restates', 'follows', 'worsens'));

const addsNothing = holds(linksWith('restates', 'follows'));

/** Returns whether the message about the cause makes one about the effect needless. */
export const explains: Condition = (cause, effect, all) =>
  severities.indexOf(effect.severity) >= severities.indexOf(cause.severity) &&
  addsNothing(cause, effect, all);

/** Returns the key of the Health entry in which this effect is evidence, if that entry is present. */
export function entryFor(effect: Occurrence, present: Occurrence[], all: PlacedNode[]): string | undefined {
  return IN_ONE_ENTRY.filter(([, effects]) => effects.includes(effect.topic)).flatMap(([causes, , , when]) =>
    causes.filter((topic) => present.some((cause) => cause.topic === topic && when(cause, effect, all))),
  )[0];
}

/** Returns whether a subject of a Health entry stands for another problem that the entry includes. */
export const isIncluded = (subject: string): boolean =>
  IN_ONE_ENTRY.some(([, effects]) => effects.includes(subject.split(' ')[0] ?? ''));

/** Several incidents together may take away what none of them would alone. */
function isStillMet(need: Need, incidents: Incident[], all: PlacedNode[]): boolean {
  const isOut = ({ alias, host }: PlacedNode): boolean =>
    incidents.some(
      ({ cause, hosts, nodes }) => nodes.includes(alias) || (cause === 'host-hidden' && hosts.includes(host)),
    );
  const left = all.filter((node) => !isOut(node));
  if (need === 'data-node') return left.some(holdsData);
  // The leader may be the one controller that Deck cannot reach.
  if (need !== 'leader' || incidents.some(({ cause }) => cause === 'no-leader' || cause === 'host-hidden'))
    return false;
  return hasMajority(left.filter(holdsMetadata).length, all.filter(holdsMetadata).length);
}

/** Returns the worst incident that explains a problem. One that the table names comes before mere absence of nodes. */
export function incidentBehind(
  effect: Occurrence,
  incidents: Incident[],
  all: PlacedNode[],
): Incident | undefined {
  const leadsToIt = holds(LINKS.filter(([, effects]) => effects.includes(effect.topic)));
  const needs = effect.needs?.filter((need) => !isStillMet(need, incidents, all));
  const causes = (topic: string, nodes: PlacedNode[]): boolean =>
    leadsToIt({ ...effect, topic, nodes }, { ...effect, needs }, all);
  const isNamed = ({ cause, hosts }: Incident): boolean =>
    causes(
      `incident ${cause}`,
      all.filter(({ host }) => hosts.includes(host)),
    );
  const keepsNodesOut = ({ nodes }: Incident): boolean =>
    nodes.length > 0 &&
    causes(
      NODES_OUT,
      all.filter(({ alias }) => nodes.includes(alias)),
    );
  return incidents.find(isNamed) ?? incidents.find(keepsNodesOut);
}

/** An alert, or a problem on the Health page. */
interface Reported extends Pick<Occurrence, 'needs'> {
  rule: string;
  subject: string;
  severity: Severity;
  seen?: string | undefined;
}

export function occurrenceOf(
  { rule, subject, severity, seen = '', needs }: Reported,
  all: PlacedNode[],
): Occurrence {
  const [name, pattern] = subject.split(' ');
  return {
    // All areas that are not checked share one topic.
    topic: rule === 'log-line' ? `${rule} ${pattern}` : rule.replace(/:.*/, ''),
    subject,
    severity,
    seen,
    needs,
    nodes: all.filter(({ alias, host }) => alias === name || host === name),
    raisedAt: 0,
  };
}
