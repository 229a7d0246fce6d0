import { untilAborted } from '@/lib/core/async/until-aborted';
import { singleton } from '@/lib/core/singleton';
import type { Remedy } from '@/lib/core/text';

export type LoginKind = 'dolphindb' | 'ssh' | 'sudo';

/** One secret as it is sent to one cluster or host. */
export interface Login {
  kind: LoginKind;
  /** The cluster's id, or the host's `address:port`. */
  scope: string;
  user: string;
  secret: string;
}

/** A login that the cluster or host rejected. It holds a keyed hash of the secret, never the secret. */
export interface Rejection extends Omit<Login, 'secret'> {
  id: string;
  /** The error message from the cluster or host. */
  seen: string;
  at: Date;
}

/** Keeps rejections across restarts. */
export interface RejectionStore {
  /** Keyed hash, so that a stored id does not help to guess the secret. */
  hash(text: string): string;
  /** Never throws. */
  save(rejection: Rejection): Promise<void>;
  remove(ids: string[]): Promise<void>;
}

/** The exclusive right to send a secret to a cluster or host. */
export interface LoginSlot {
  /** Lets the next login start. Safe to call more than once. */
  end(): void;
  /** Records the rejection and ends the turn; resolves when it is stored, and never throws. */
  reject(seen: string): Promise<void>;
}

/** A peer that never responds must not block every other login. */
const MAX_SLOT_MS = 30_000;

/** Covers PAM's usual delay of two to three seconds after a wrong password. */
const SHUTDOWN_WAIT_MS = 5000;

/** How long pam_faillock counts a failure by default. */
const COUNTED_MS = 15 * 60_000;
const isRecent = ({ at }: Rejection): boolean => Date.now() - at.getTime() < COUNTED_MS;

export const pausedRemedy: Remedy = {
  en: 'To avoid locking the account, Deck has stopped using the rejected credential. Enter the valid password or retry the login, on the Hosts page or on the cluster’s Health page. Restoring a backup also restores its passwords.',
  zh: '为避免账户被锁定，Deck 已停止使用该凭据。请在“主机”页或集群的“健康”页输入当前有效的密码或重试。恢复备份后，密码也会回到备份时的状态。',
  targets: ['page connections'],
};

const state = () =>
  singleton('login-guard', () => ({
    rejections: new Map<string, Rejection>(),
    /** The recent rejections, including those that a user has retried since. */
    recent: [] as Rejection[],
    queues: new Map<string, Promise<void>>(),
    /** Logins that await their response, and rejections that are being stored. */
    pending: new Set<Promise<void>>(),
    isStopping: false,
    store: undefined as RejectionStore | undefined,
  }));

/** Starts the guard with the rejections of earlier runs. Without a store it remembers them in memory only. */
export function setRejectionStore(store: RejectionStore, stored: Rejection[]): void {
  state().store = store;
  state().rejections = new Map(stored.map((rejection) => [rejection.id, rejection]));
  state().recent = stored.filter(isRecent);
}

/** Identifies a login, by a keyed hash once the guard has a store. */
export function idOf({ kind, scope, user, secret }: Login): string {
  const text = JSON.stringify([kind, scope, user, secret]);
  return state().store?.hash(text) ?? text;
}

/** Returns the rejection that blocks this login, if there is one. */
export function rejectionOf(login: Login): Rejection | undefined {
  const { rejections } = state();
  return rejections.size > 0 ? rejections.get(idOf(login)) : undefined;
}

/** Returns all rejections, including those of secrets that have been replaced since. */
export const allRejections = (): Rejection[] => [...state().rejections.values()];

/** Returns how many failed logins Deck has caused for an account lately, with any secret. */
export const recentFailures = (scope: string, user: string): number =>
  state().recent.filter((each) => each.scope === scope && each.user === user && isRecent(each)).length;

async function forget(ids: string[]): Promise<void> {
  if (ids.length === 0) return;
  // Delete the row first. Otherwise its deletion could also remove the next rejection.
  await state().store?.remove(ids);
  for (const id of ids) state().rejections.delete(id);
}

/** Allows one more attempt with this secret. Call it only because a user acted. */
export const forgetRejection = (login: Login): Promise<void> =>
  forget(rejectionOf(login) ? [idOf(login)] : []);

/** Allows one more attempt with every secret that these clusters or hosts rejected. */
export const allowRetry = (...scopes: string[]): Promise<void> =>
  forget(allRejections().flatMap(({ id, scope }) => (scopes.includes(scope) ? [id] : [])));

async function record(login: Login, seen: string): Promise<void> {
  const { kind, scope, user } = login;
  const rejection = { id: idOf(login), kind, scope, user, seen, at: new Date() };
  state().rejections.set(rejection.id, rejection);
  state().recent = [...state().recent.filter(isRecent), rejection];
  await state().store?.save(rejection);
}

function track(work: Promise<void>): void {
  const { pending } = state();
  pending.add(work);
  void work.then(() => pending.delete(work));
}

/** Call just before exiting. A rejection that arrived after the exit would be repeated at the next start. */
export async function finishLogins(): Promise<void> {
  const guard = state();
  guard.isStopping = true;
  const drained = async (): Promise<void> => {
    while (guard.pending.size > 0) await Promise.all(guard.pending);
  };
  await Promise.race([drained(), new Promise((resolve) => setTimeout(resolve, SHUTDOWN_WAIT_MS))]);
}

/** Waits until no other login of this kind is in progress on the cluster or host, so that concurrent callers cause at most one failed login. Check `rejectionOf` once the turn has started. Each further `lane` is a queue of its own, and allows one more failure. Throws the signal's reason. */
export async function takeLoginSlot(
  login: Login,
  signal?: AbortSignal,
  { lane = 0, maxMs = MAX_SLOT_MS } = {},
): Promise<LoginSlot> {
  const { queues } = state();
  const key = `${login.kind} ${login.scope} ${lane}`;
  const before = queues.get(key) ?? Promise.resolve();
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const last = before.then(() => released);
  queues.set(key, last);
  void last.then(() => queues.get(key) === last && queues.delete(key));
  try {
    await (signal ? untilAborted(before, signal) : before);
  } catch (error) {
    release();
    throw error;
  }
  // Waits for the exit, because an error would be reported as a fault of the host.
  if (state().isStopping) return new Promise(() => {});
  track(released);
  const timer = setTimeout(release, maxMs).unref();
  const end = () => {
    clearTimeout(timer);
    release();
  };
  return {
    end,
    reject(seen) {
      const stored = record(login, seen);
      track(stored);
      end();
      return stored;
    },
  };
}
