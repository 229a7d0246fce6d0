// Lets callers take turns with a node's session while a review, run or probe is under way (ADR 074).

import { closeOnError } from '@/lib/core/async/closing';
import { singleton } from '@/lib/core/singleton';
import { isOutdated } from './account-changes';
import { EXPIRED, within } from './deadline';
import { LentSession } from './lent-session';
import type { NodeAddress } from './node-policy';
import { recentForMs, repliesLate, usualDelayMs } from './reply-times';
import { type DdbSession, openSession, type Session } from './session';

/** Each counts towards the node's `maxConnections`. */
const MOST_IDLE = 3;
const IDLE_MS = 60_000;
/** With `setSessionExpiredTime`, a server limits the whole life of a session. */
const MAX_AGE_MS = 5 * 60_000;
/** A firewall may have dropped a session silently, so a new one is tried as well after this long. */
const DOUBT_MS = 250;
/** A slow node's reply counts as current for this long, since a new one would take about as long to come. */
const CURRENT_MS = 5000;

interface SessionRequest extends NodeAddress {
  alias: string;
  /** Equal for requests that verify the same identity. */
  key: string;
  timeoutMs: number;
  /** The caller's own request follows at once, and will show whether the node responds. */
  willAsk?: boolean | undefined;
  /** A new session that no other caller gets: for users' scripts, and to check that a new connection works. */
  unshared?: boolean | undefined;
  /** Throws unless the expected node is at the other end of a new session. */
  verify(session: DdbSession): Promise<void>;
}

interface Idle {
  alias: string;
  key: string;
  session: Session;
  /** The `sharers` when it was given back. It is closed once they have all ended. */
  keptFor: symbol[];
  expiry: NodeJS.Timeout;
}

const state = () =>
  singleton('session-pool', () => ({
    /** The calls of `sharingSessions` that have not ended. */
    sharers: new Set<symbol>(),
    idle: new Set<Idle>(),
    openedAt: new WeakMap<Session, number>(),
    /** Another cluster's node of the same alias only gets new sessions during that time. */
    stopping: new Set<string[]>(),
  }));

async function openVerified({
  key: _key,
  willAsk: _willAsk,
  unshared: _unshared,
  verify,
  ...options
}: SessionRequest): Promise<Session> {
  const session = (await openSession(options)) as Session;
  state().openedAt.set(session, performance.now());
  session.verify = verify;
  await closeOnError(session, () => verify(session));
  return session;
}

/** Returns the old session if it responds, otherwise a new one. Only a new connection's failure is reported. */
async function confirmed(old: Session, request: SessionRequest): Promise<Session> {
  const delayMs = repliesLate(old.site) ? Math.min(usualDelayMs(old.site), CURRENT_MS) : 0;
  const currentMs = Math.max(delayMs, request.willAsk ? recentForMs(old.site) : 0);
  if (performance.now() - old.repliedAt < currentMs) return old;
  const ping = old.call('getNodeAlias', [], { timeoutMs: request.timeoutMs }).then(
    () => old,
    () => old.close(),
  );
  const early = await within(ping, DOUBT_MS + 2 * delayMs);
  if (early !== EXPIRED) return early ?? openVerified(request);
  const fresh = openVerified(request);
  let first: Session | undefined;
  try {
    first = await Promise.race([ping.then((session) => session ?? fresh), fresh]);
    return first;
  } finally {
    if (first === old) fresh.then((spare) => spare.close()).catch(() => {});
    else old.close();
  }
}

function isWanted({ alias, session, keptFor }: Omit<Idle, 'expiry'>): boolean {
  const { sharers, openedAt, stopping } = state();
  if (performance.now() - (openedAt.get(session) ?? 0) > MAX_AGE_MS) return false;
  if (!session.open || isOutdated(session.signedIn) || session.isDiverted) return false;
  if ([...stopping].some((nodes) => nodes.includes(alias))) return false;
  return keptFor.some((sharer) => sharers.has(sharer));
}

const idleFor = (key: string): Idle[] =>
  [...state().idle].filter((idle) => idle.key === key && idle.session.open);

function take(idle: Idle): Session {
  state().idle.delete(idle);
  clearTimeout(idle.expiry);
  return idle.session;
}

function closeUnwanted(among: Iterable<Idle> = state().idle): void {
  for (const idle of among) if (!isWanted(idle)) take(idle).close();
}

function giveBack(session: Session, { alias, key }: SessionRequest): void {
  const used = { alias, key, session, keptFor: [...state().sharers] };
  if (isWanted(used) && idleFor(key).length < MOST_IDLE) {
    const idle: Idle = { ...used, expiry: setTimeout(() => take(idle).close(), IDLE_MS).unref() };
    state().idle.add(idle);
  } else session.close();
}

/** Until `work` ends, a session that any caller closes is kept for the next one. */
export async function sharingSessions<T>(work: () => Promise<T>): Promise<T> {
  const { sharers } = state();
  const sharer = Symbol();
  sharers.add(sharer);
  try {
    return await work();
  } finally {
    sharers.delete(sharer);
    closeUnwanted();
  }
}

/** Keeps no idle session with these nodes during `stop`, so that none can delay their exit. */
export async function whileStopping<T>(aliases: string[], stop: () => Promise<T>): Promise<T> {
  const { stopping } = state();
  const own = [...aliases];
  stopping.add(own);
  closeUnwanted();
  try {
    return await stop();
  } finally {
    stopping.delete(own);
  }
}

/** Returns a session on which the node has just responded, for this caller alone until it closes it. Throws like `openSession` and `verify`. */
export async function borrowSession(request: SessionRequest): Promise<DdbSession> {
  const open = (): Promise<Session> => openVerified(request);
  if (request.unshared || state().sharers.size === 0) return open();
  closeUnwanted(idleFor(request.key));
  const found = idleFor(request.key).at(-1);
  const session = await (found ? confirmed(take(found), request) : open());
  return new LentSession(session, (used) => giveBack(used, request), open);
}

/** Returns the sessions that wait for their next caller. */
export const idleSessions = (): DdbSession[] => [...state().idle].map(({ session }) => session);
