import type { AlertEvent, Observation } from '../checks/judge';
import type { AlertKind, Rule } from '../checks/list';

/** The state of one rule and subject between evaluations. Times in ms. */
interface Watch {
  open: boolean;
  last?: Observation['state'];
  /** How much longer it has been bad than not, and how long it has been good without a break. */
  badMs: number;
  goodMs: number;
  /** When it was last evaluated. */
  at: number;
  /** What the open alert lists. Unknown after a restart. */
  names?: string[];
}
export type Memory = ReadonlyMap<string, Watch>;

/** A longer gap between evaluations counts as unobserved. */
const unseenMs = 60_000;

const keyOf = ({ kind, subject }: { kind: AlertKind; subject: string }) => `${kind} ${subject}`;

function fromKey(key: string): { kind: AlertKind; subject: string } {
  const at = key.indexOf(' ');
  return { kind: key.slice(0, at) as AlertKind, subject: key.slice(at + 1) };
}

/** Returns the initial state of a newly started process, with these alerts open. */
export function memoryOf(open: { kind: AlertKind; subject: string }[], now: number): Memory {
  return new Map(open.map((alert) => [keyOf(alert), { open: true, at: now, badMs: 0, goodMs: 0 }]));
}

/** Returns the alerts that are open. */
export const openOf = (memory: Memory) =>
  [...memory].flatMap(([key, { open }]) => (open ? [fromKey(key)] : []));

/** Returns the subjects that have an open or pending alert. */
export const subjectsOf = (memory: Memory): Set<string> =>
  new Set([...memory.keys()].map((key) => fromKey(key).subject));

/** The time since the last evaluation counts for what was seen then, unless it was unobserved or the clock jumped. */
function evaluated(before: Watch | undefined, state: Observation['state'], now: number): Watch {
  const { open = false, at = now, last, badMs = 0, goodMs = 0 } = before ?? {};
  const ms = now < at || now - at > unseenMs ? 0 : now - at;
  return {
    open,
    at: now,
    last: state,
    badMs: open ? 0 : Math.max(0, badMs + (last === 'bad' ? ms : -ms)),
    goodMs: state === 'good' && last === 'good' ? goodMs + ms : 0,
  };
}

/**
 * Raises an alert once its subject has been bad for `forS` longer than not, so one good sample resets nothing. Only
 * `clearS` of good ones do, and clear the alert. Alerts of disabled rules are cleared. `now` is in ms.
 */
export function evaluate(
  observations: Observation[],
  rules: Rule[],
  memory: Memory,
  now: number,
): { events: AlertEvent[]; memory: Memory } {
  const enabled = new Map(rules.filter((rule) => rule.enabled).map((rule) => [rule.kind, rule]));
  const events: AlertEvent[] = [];
  const next = new Map<string, Watch>();
  for (const [key, watch] of memory) {
    const { kind, subject } = fromKey(key);
    if (enabled.has(kind)) next.set(key, { ...watch, at: now });
    else if (watch.open) events.push({ type: 'clear', kind, subject });
  }
  for (const observation of observations) {
    const { kind, subject, state, message, seen, at } = observation;
    const rule = enabled.get(kind);
    if (!rule) continue;
    const { severity = rule.severity } = observation;
    const key = keyOf(observation);
    const watch = evaluated(memory.get(key), state, now);
    const listed = memory.get(key)?.names;
    const names = state === 'bad' || state === 'superseded' ? observation.names : listed;
    if (names) watch.names = names;
    const isOver = state === 'good' && watch.goodMs >= rule.clearS * 1000;
    if (!watch.open && state === 'bad' && watch.badMs >= rule.forS * 1000) {
      events.push({ type: 'raise', kind, subject, severity, message, seen, ...(at && { at }) });
      watch.open = true;
    } else if (watch.open && isOver) {
      events.push({ type: 'clear', kind, subject });
      watch.open = false;
    } else if (watch.open && names && names.join() !== listed?.join()) {
      const known = new Set(listed);
      events.push({
        type: 'change',
        kind,
        subject,
        message,
        seen,
        ...(observation.severity && { severity }),
        isWorse: state === 'bad' && names.some((name) => !known.has(name)),
      });
    }
    const isPending = state === 'bad' || (watch.badMs > 0 && !(isOver && watch.goodMs > 0));
    if (watch.open || isPending) next.set(key, watch);
    else next.delete(key);
  }
  return { events, memory: next };
}
