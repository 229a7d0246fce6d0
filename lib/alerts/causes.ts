// Which alerts of a cluster follow from which. A rule that is no effect here, such as start-at-risk, is always sent.
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { NodeSpec } from '@/lib/core/topology/spec';
import { type AlertKind, type Severity, severities } from './types';

export type PlacedNode = Pick<NodeSpec, 'alias' | 'host' | 'role'>;

/** A rule. A log alert adds its pattern. */
type Topic = AlertKind | `log-line ${string}`;

export interface Occurrence {
  topic: Topic;
  severity: Severity;
  /** The nodes that its subject names. */
  nodes: PlacedNode[];
  seen: string;
  raisedAt: number;
}

type Condition = (cause: Occurrence, effect: Occurrence, all: PlacedNode[]) => boolean;
type Link = [causes: Topic[], effects: Topic[], Condition];

const SOON_MS = 15 * 60_000;

const always: Condition = () => true;
const sameNodes: Condition = (cause, { nodes }) =>
  nodes.length > 0 && nodes.every((node) => cause.nodes.includes(node));
/** The alert lists one restart per line. A crash loop is worse than one crash. */
const oneRestart: Condition = (cause, effect, all) =>
  sameNodes(cause, effect, all) && !effect.seen.includes('\n');
const aController: Condition = ({ nodes }) => nodes.some(holdsMetadata);
const allControllers: Condition = ({ nodes }, _, all) =>
  nodes.length > 0 && all.filter(holdsMetadata).every((node) => nodes.includes(node));
const aWorker: Condition = ({ nodes }) => nodes.some(({ role }) => role !== 'agent' && role !== 'controller');
/** Where Deck cannot see the connection, only timing suggests one. */
const soonAfter: Condition = (cause, effect) => effect.raisedAt - cause.raisedAt < SOON_MS;
const mildAfterWorker: Condition = (cause, effect, all) =>
  effect.severity !== 'critical' && aWorker(cause, effect, all) && soonAfter(cause, effect, all);

const DOWN: Topic[] = ['host-unreachable', 'node-down'];
const LEADERLESS: Topic[] = ['quorum-lost', 'no-leader'];
const QUERIES: Topic[] = ['read-failed', 'write-failed'];
const FULL_IN_LOG = 'log-line disk-full';

/** The effect adds nothing to the news of its cause. */
const FOLLOWS: Link[] = [
  [['host-unreachable'], ['node-down'], sameNodes],
  [DOWN, ['node-restarted'], oneRestart],
  [DOWN, ['quorum-at-risk'], aController],
  [DOWN, ['status-stale', ...QUERIES], allControllers],
  [DOWN, ['stream-lost', 'stream-backlog', 'replica-damaged'], mildAfterWorker],
  [['quorum-lost'], ['no-leader', 'quorum-at-risk'], always],
  [LEADERLESS, ['status-stale', ...QUERIES], always],
  [['directory-unwritable'], ['disk-low', FULL_IN_LOG], sameNodes],
  [['directory-unwritable'], ['write-failed', 'stream-failing'], soonAfter],
  [['peer-unreachable', 'databases-missing'], QUERIES, soonAfter],
];

/** The effect is worse than its cause, so it is always sent. The two share their messages where they can. */
const WORSENS: Link[] = [
  [DOWN, LEADERLESS, aController],
  [DOWN, ['status-stale'], aController],
  [DOWN, QUERIES, aWorker],
  [['peer-unreachable'], LEADERLESS, always],
  [['directory-unwritable'], ['node-down'], sameNodes],
];

const holds =
  (links: Link[]): Condition =>
  (cause, effect, all) =>
    links.some(
      ([causes, effects, when]) =>
        causes.includes(cause.topic) && effects.includes(effect.topic) && when(cause, effect, all),
    );

export const leadsTo: Condition = holds([...FOLLOWS, ...WORSENS]);

export const explains: Condition = (cause, effect, all) =>
  severities.indexOf(effect.severity) >= severities.indexOf(cause.severity) &&
  holds(FOLLOWS)(cause, effect, all);

/** These record a past event, and stay open long after it. */
export const isRecord = ({ topic }: Occurrence): boolean =>
  topic === 'node-restarted' || topic === FULL_IN_LOG;

/** Returns how long an alert waits for its cause, which Deck may notice later. */
export function headStartMs({ topic }: Occurrence): number {
  if (topic === FULL_IN_LOG) return 75_000;
  return [...LEADERLESS, ...QUERIES].includes(topic) ? 30_000 : 0;
}

/** Returns how long after the end of its cause an effect can still be raised. A later crash is a new problem. */
export const lagMs = ({ topic }: Occurrence): number => (topic === 'node-down' ? 30_000 : 180_000);

export function locateAlert(
  rule: AlertKind,
  subject: string,
  all: PlacedNode[],
): Pick<Occurrence, 'topic' | 'nodes'> {
  const [name, pattern] = subject.split(' ');
  return {
    topic: rule === 'log-line' ? `${rule} ${pattern}` : rule,
    nodes: all.filter(({ alias, host }) => alias === name || host === name),
  };
}
