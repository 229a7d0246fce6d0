// Chooses how a password reaches a node: by an encrypted login, else through SSH, else in plain if allowed (ADR 095).
import { idOf } from '@/lib/core/access/login-guard';
import { singleton } from '@/lib/core/singleton';
import { type Account, prepareRsa, prepareScram, type SendLogin } from './encrypted-login';
import { DdbError, isDdbError } from './errors';
import type { NodePolicy, Privacy } from './node-policy';
import { ALLOW_A_SAFE_WAY, isPrivate, type MovableSession, moveToTunnel, noSafeWay } from './private-link';
import { testedVersion } from './reader-gate';
import { guardedLogin } from './session-login';
import type { CallOptions } from './session-types';

/** Shorter limits are ignored once the password is sent: if Deck missed a rejection, it would send the password again. */
const VERDICT_MS = 10_000;
/** An account gets SCRAM only when it is created. */
const WITHOUT_SCRAM_MS = 10 * 60_000;
/** One lost connection may be the node's fault, and not the login's. */
const MOST_LOST = 3;

/** An encrypted login that is ready to send. Without `send`, the server could not prepare it. */
interface Offer {
  /** The method and the server's version, such as `rsa 3.00.2`. */
  trial: string;
  send?: SendLogin;
}

interface Attempt {
  session: MovableSession;
  account: Account;
  privacy: Privacy;
  clusterId: string | undefined;
  scope: string;
  limit: CallOptions;
}

/** A failed try. Until a plain login settles it, either the password or the method may be at fault. */
interface Doubt {
  loginId: string;
  error: DdbError;
}

const state = singleton('encrypted-logins', () => ({
  withoutScram: new Map<string, number>(),
  doubts: new Map<string, Doubt>(),
  lost: new Map<string, number>(),
}));

/** True if the node refused this request, and not just any request for now. */
const isRefusal = (error: unknown): error is DdbError =>
  isDdbError(error, 'DDB-AUTH', 'DDB-ERROR', 'DDB-NO-PRIVILEGE', 'DDB-UNKNOWN-FUNCTION');

const unlessRefused = (preparing: Promise<SendLogin>): Promise<SendLogin | undefined> =>
  preparing.catch((error: unknown) => (isRefusal(error) ? undefined : Promise.reject(error)));

const hasFailed = async (privacy: Privacy, trial: string): Promise<boolean> =>
  (await privacy.works(trial)) === false;

/** A server may also drop the connection, or never reply. That fails the trial only if it keeps happening. */
async function watched<T>({ session, privacy, scope }: Attempt, trial: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (session.open || isDdbError(error, 'DDB-CANCELLED') || (await privacy.works(trial))) throw error;
    const count = (state.lost.get(`${scope} ${trial}`) ?? 0) + 1;
    state.lost.set(`${scope} ${trial}`, count);
    if (count >= MOST_LOST) await privacy.recordTrial(trial, false);
    throw error;
  }
}

async function offerOf(attempt: Attempt, version: string, options: CallOptions): Promise<Offer | undefined> {
  const { session, account, privacy, scope } = attempt;
  const key = `${scope} ${account.user}`;
  const scram = `scram ${version}`;
  if ((state.withoutScram.get(key) ?? 0) <= performance.now() && !(await hasFailed(privacy, scram))) {
    const send = await watched(attempt, scram, unlessRefused(prepareScram(session, account, options)));
    if (send) return { trial: scram, send };
    state.lost.delete(`${scope} ${scram}`);
    state.withoutScram.set(key, performance.now() + WITHOUT_SCRAM_MS);
  }
  const trial = `rsa ${version}`;
  if (isPrivate(session.link) || (await hasFailed(privacy, trial))) return undefined;
  return { trial, send: await watched(attempt, trial, unlessRefused(prepareRsa(session, account, options))) };
}

/** Returns an error if there is no way to send the password. Throws if the server rejects it. */
async function plainLogin({ session, account, privacy, limit }: Attempt): Promise<DdbError | undefined> {
  const isAllowed = !isPrivate(session.link) && (await privacy.allowsPlain());
  const failure = await moveToTunnel(session, privacy, isAllowed);
  if (failure && !isAllowed) return noSafeWay(session, failure);
  if (failure) await privacy.recordLogin('plain');
  await session.call('login', [account.user, account.password], limit);
  if (!failure) await privacy.recordLogin('private');
  return undefined;
}

const unsettled = (user: string, { error }: Doubt): DdbError =>
  new DdbError(error.code === 'DDB-AUTH' ? 'DDB-AUTH' : 'DDB-UNENCRYPTED', {
    en: `The cluster rejected the encrypted login of ${user}. Either the password is wrong, or this server needs an SSH tunnel, which Deck could not open.`,
    zh: `集群拒绝了 ${user} 的加密登录。可能是密码有误，也可能是该服务器需要 SSH 隧道，而 Deck 未能建立隧道。`,
    seen: error.detail.seen,
    remedy: {
      ...ALLOW_A_SAFE_WAY,
      en: `Check the password. If it is right, Deck needs another way to send it. ${ALLOW_A_SAFE_WAY.en}`,
      zh: `请检查密码。若密码无误，则 Deck 需要改用其他方式发送。${ALLOW_A_SAFE_WAY.zh}`,
    },
  });

/** Runs in the cluster's turn. It throws a rejection of the password, and returns an error that must pause none. */
async function login(attempt: Attempt, offer: Offer | undefined): Promise<DdbError | undefined> {
  const { account, privacy, scope, limit } = attempt;
  const works = offer && (await privacy.works(offer.trial));
  if (!offer || works === false) return plainLogin(attempt);
  const { trial, send } = offer;
  const key = `${scope} ${trial} ${account.user}`;
  const loginId = idOf({ kind: 'dolphindb', scope, user: account.user, secret: account.password });
  if (send && (works || !state.doubts.has(key))) {
    try {
      await watched(attempt, trial, send(limit));
      if (!works) await privacy.recordTrial(trial, true);
      await privacy.recordLogin('encrypted');
      return undefined;
    } catch (error) {
      if (works || !isRefusal(error)) throw error;
      state.doubts.set(key, { loginId, error });
    }
  }
  const doubt = state.doubts.get(key);
  const blocked = await plainLogin(attempt);
  if (!blocked) {
    state.doubts.delete(key);
    if (!works && (!send || doubt?.loginId === loginId)) await privacy.recordTrial(trial, false);
    return undefined;
  }
  if (!doubt) return blocked;
  // A new password gets a try of its own. So does each login to a cluster that is not stored, which only users try.
  if (doubt.loginId !== loginId || !attempt.clusterId) state.doubts.delete(key);
  return doubt.loginId === loginId ? unsettled(account.user, doubt) : login(attempt, offer);
}

/** Signs a session in. Throws like `guardedLogin`, and DDB-UNENCRYPTED if the password would be readable. */
export async function signIn(
  session: MovableSession,
  policy: NodePolicy | undefined,
  account: Account,
  options: { timeoutMs: number; signal: AbortSignal | undefined },
): Promise<void> {
  const limit = { timeoutMs: Math.max(options.timeoutMs, VERDICT_MS) };
  const guarded = <T>(send: () => Promise<T>): Promise<T> =>
    guardedLogin({ ...policy, site: session.site }, account, options, send);
  if (!policy?.privacy) {
    await guarded(() => session.call('login', [account.user, account.password], limit));
    return;
  }
  const { privacy, clusterId, versions = [] } = policy;
  const attempt = { session, account, privacy, clusterId, scope: clusterId ?? session.site, limit };
  const asking = { ...limit, signal: options.signal };
  const version = (new Set(versions).size === 1 && versions[0]) || (await testedVersion(session, asking));
  // Prepared before the turn, so that other logins do not wait for it.
  const offer = await offerOf(attempt, version, asking);
  const blocked = await guarded(() => login(attempt, offer)).catch((error: unknown) => {
    // The account may have been created again, with SCRAM.
    if (isDdbError(error, 'DDB-AUTH')) state.withoutScram.delete(`${attempt.scope} ${account.user}`);
    throw error;
  });
  if (!blocked) return;
  await privacy.recordLogin('blocked');
  throw blocked;
}
