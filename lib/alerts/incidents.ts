// Times one channel's messages about one cluster, so that a cause sends one message and one recovery. Pure; times in ms.
import {
  explains,
  FULL_IN_LOG,
  LEADERLESS,
  type Occurrence,
  type PlacedNode,
  QUERIES,
  sharesMessage,
} from './causes';

/** How long the effects of a cause may take to end, for example through an automatic restart. */
const SETTLE_MS = 3 * 60_000;
/** News that an outage has begun or ended waits only this long for related news. */
const OUTAGE_MS = 30_000;
const NEVER = Number.POSITIVE_INFINITY;

interface Waiting {
  id: string;
  event: string;
  at: number;
}

/** An alert that the channel has received or has in its queue. */
export interface Member extends Occurrence {
  clearedAt: number | undefined;
  /** Its rule's "Clear after". */
  clearMs: number;
  isTold: boolean;
  /** Its messages that have not been tried yet. */
  waiting: Waiting[];
}

/** When to send each waiting message, by id. `covered` means that the message about its cause has replaced it. */
export type Timing = Map<string, number | 'covered'>;

/** These record a past event, and stay open long after it. */
const isRecord = ({ topic }: Occurrence): boolean => topic === 'node-restarted' || topic === FULL_IN_LOG;

const isOutage = ({ topic }: Occurrence): boolean => [...LEADERLESS, ...QUERIES].includes(topic);

/** Returns how long an alert waits for its cause, which Deck may notice later. */
function headStartMs(effect: Occurrence): number {
  if (effect.topic === FULL_IN_LOG) return 75_000;
  return isOutage(effect) ? OUTAGE_MS : 0;
}

/** Returns how long after the end of its cause an effect can still be raised. A later crash is a new problem. */
const lagMs = ({ topic }: Occurrence): number => (topic === 'node-down' ? 30_000 : 180_000);

const lastsUntil = (cause: Member, effect: Member, at: number): boolean =>
  at <= (cause.clearedAt ?? NEVER) + lagMs(effect);

/** Splits alerts into groups that are connected as causes and effects. */
function incidentsOf(members: Member[], nodes: PlacedNode[]): Member[][] {
  const joins = (cause: Member, effect: Member): boolean =>
    lastsUntil(cause, effect, effect.raisedAt) &&
    cause.raisedAt <= (effect.clearedAt ?? NEVER) &&
    sharesMessage(cause, effect, nodes);
  const left = new Set(members);
  const incidents: Member[][] = [];
  for (const first of left) {
    left.delete(first);
    const incident = [first];
    for (const member of incident)
      for (const other of left)
        if ((joins(member, other) || joins(other, member)) && left.delete(other)) incident.push(other);
    incidents.push(incident);
  }
  return incidents;
}

function timeIncident(incident: Member[], nodes: PlacedNode[], timing: Timing): void {
  const open = incident.filter((each) => each.clearedAt === undefined && !isRecord(each));
  const settleMs = SETTLE_MS + Math.max(0, ...open.map(({ clearMs }) => clearMs));
  const lastAt = Math.max(...incident.flatMap(({ waiting }) => waiting.map(({ at }) => at)));

  const raiseTime = (effect: Member, at: number): number | 'covered' => {
    const causes = incident.filter((each) => lastsUntil(each, effect, at) && explains(each, effect, nodes));
    if (isRecord(effect) && causes.length > 0) return 'covered';
    const told = causes.filter(({ isTold }) => isTold);
    if (told.length === 0) return at + headStartMs(effect);
    if (effect.clearedAt !== undefined) return 'covered';
    return Math.max(at, ...told.map(({ clearedAt = NEVER }) => clearedAt + settleMs));
  };

  const own: Timing = new Map();
  for (const member of incident) {
    const raises = member.waiting.filter(({ event }) => event === 'raised');
    for (const { id, at } of raises) own.set(id, raiseTime(member, at));
    const isUnheard =
      !member.isTold && raises.length > 0 && raises.every(({ id }) => own.get(id) === 'covered');
    const waitMs = isOutage(member) ? OUTAGE_MS : settleMs;
    for (const { id, at } of member.waiting.filter(({ event }) => event === 'cleared'))
      own.set(id, isUnheard ? 'covered' : open.length > 0 ? at + waitMs : lastAt);
  }
  // The first message that is due takes the others along, except the effects of a cause that goes on.
  const first = Math.min(...[...own.values()].filter((at) => at !== 'covered'));
  for (const [id, at] of own) timing.set(id, at === 'covered' || at === NEVER ? at : first);
}

export function timeMessages(members: Member[], nodes: PlacedNode[]): Timing {
  const timing: Timing = new Map();
  for (const incident of incidentsOf(members, nodes)) timeIncident(incident, nodes, timing);
  return timing;
}
