import type { AlertEvent, AlertKind, Observation, Rule } from './types';

/** The state of one rule and subject between evaluations. Times in ms. */
interface Watch {
  open: boolean;
  /** When it became continuously bad, or continuously good. */
  bad?: number;
  good?: number;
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
  return new Map(open.map((alert) => [keyOf(alert), { open: true, at: now }]));
}

/** Returns the alerts that are open. */
export const openOf = (memory: Memory) =>
  [...memory].flatMap(([key, { open }]) => (open ? [fromKey(key)] : []));

/** Returns the subjects that have an open or pending alert. */
export const subjectsOf = (memory: Memory): Set<string> =>
  new Set([...memory.keys()].map((key) => fromKey(key).subject));

/** Shifts the timers by the unobserved time, or by a jump of the clock. */
function paused(watch: Watch, now: number): Watch {
  const gap = now - watch.at;
  return {
    ...watch,
    at: now,
    ...(watch.bad === undefined ? {} : { bad: watch.bad + gap }),
    ...(watch.good === undefined ? {} : { good: watch.good + gap }),
  };
}

function evaluated(before: Watch | undefined, state: Observation['state'], now: number): Watch {
  const watch = before && Math.abs(now - before.at) > unseenMs ? paused(before, now) : before;
  const open = watch?.open ?? false;
  if (state === 'bad') return { open, at: now, bad: watch?.bad ?? now };
  if (state === 'good') return { open, at: now, good: watch?.good ?? now };
  return { open, at: now };
}

const lasted = (since: number | undefined, seconds: number, now: number) =>
  since !== undefined && now - since >= seconds * 1000;

/** Raises an alert after `forS` of bad observations, and clears it after `clearS` of good ones. Timers stop while a subject is not observed. Alerts of disabled rules are cleared. `now` is in ms. */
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
    if (enabled.has(kind)) next.set(key, paused(watch, now));
    else if (watch.open) events.push({ type: 'clear', kind, subject });
  }
  for (const observation of observations) {
    const { kind, subject, state, message, seen } = observation;
    const rule = enabled.get(kind);
    if (!rule) continue;
    const { severity = rule.severity } = observation;
    const key = keyOf(observation);
    const watch = evaluated(memory.get(key), state, now);
    const listed = memory.get(key)?.names;
    const names = state === 'bad' || state === 'superseded' ? observation.names : listed;
    if (names) watch.names = names;
    if (!watch.open && lasted(watch.bad, rule.forS, now)) {
      events.push({ type: 'raise', kind, subject, severity, message, seen });
      watch.open = true;
    } else if (watch.open && lasted(watch.good, rule.clearS, now)) {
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
        isWorse: state === 'bad' && names.some((name) => !known.has(name)),
      });
    }
    if (watch.open || watch.bad !== undefined) next.set(key, watch);
    else next.delete(key);
  }
  return { events, memory: next };
}
