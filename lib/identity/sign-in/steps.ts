import 'server-only';
import { randomUUID } from 'node:crypto';
import { headers } from 'next/headers';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { Text } from '@/lib/core/text';
import { auth } from '@/lib/identity/auth/auth';
import { auditingRefusal } from '@/lib/platform/audit/denied';
import { writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { auditRefusal, methodOf, visitor } from './audit';
import { SIGN_IN_MS, signInCookie } from './cookies';
import type { EnrolInput } from './schemas';
import { enrol } from './two-factor/enrol';
import { mustUseTwoFactor } from './two-factor/policy';
import { factors, spendCode } from './two-factor/verify';

/** Holds the id of a Verification row. No session exists until the second step, so nothing else needs to check for it. */
const waiting = signInCookie<string>('second_step');

export const refused = (): AppError =>
  new AppError('SIGN-IN-REFUSED', {
    en: 'Incorrect user name or password.',
    zh: '用户名或密码不正确。',
  });

export const signInExpired = (): AppError =>
  new AppError('SIGN-IN-EXPIRED', {
    en: 'This sign-in has expired. Start again from the sign-in page.',
    zh: '本次登录已失效，请返回登录页重新登录。',
  });

/** A user who has passed the first step. */
interface Candidate {
  id: string;
  name: string;
  source: string;
  isEnrolled: boolean;
  /** Changes with the password and the authenticator, which cancels an unfinished sign-in. */
  stamp: string;
}

async function candidate(id: string): Promise<Candidate | undefined> {
  const user = await db().user.findFirst({
    where: { id, disabledAt: null },
    include: { accounts: { orderBy: { id: 'asc' } }, twoFactor: true },
  });
  if (!user) return undefined;
  const stamp = sha256(
    JSON.stringify([user.accounts.map(({ password }) => password), user.twoFactor?.createdAt]),
  );
  return {
    id,
    name: user.username ?? user.name,
    source: user.source,
    isEnrolled: Boolean(user.twoFactor),
    stamp,
  };
}

async function beginSession({ id, name, source }: Candidate, secondFactor?: Text): Promise<void> {
  try {
    await (await auth()).api.beginSession({ body: { userId: id }, headers: await headers() });
  } catch (error) {
    // Do not report a full disk as a wrong password.
    throw (error as Error).name === 'APIError' ? refused() : error;
  }
  const details = { method: methodOf(source), secondFactor };
  await writeAudit(db(), await visitor(name, id), { action: 'session.sign-in', details });
}

async function refuseHeld({ id, name, source }: Candidate): Promise<void> {
  if (!(await isHeld('user', id))) return;
  const error = new AppError('SIGN-IN-HELD', {
    en: 'Your account is on hold, because Deck was restored from a backup.',
    zh: 'Deck 已从备份恢复，您的账户暂时挂起。',
    remedy: {
      en: 'Ask the administrator who restored Deck to confirm your account on the “Review after restore” page. If no administrator can sign in, stop Deck and run “deck reset-password” for one on Deck’s machine.',
      zh: '请联系恢复 Deck 的管理员，在“恢复后确认”页确认您的账户。如果所有管理员都无法登录，请停止 Deck，并在其所在机器上为一名管理员执行“deck reset-password”。',
    },
  });
  await auditRefusal(name, source, error);
  throw error;
}

/** Continues after a correct password or a sign-in at the provider. Returns the page that comes next. Throws SIGN-IN-HELD. */
export async function afterFirstStep(userId: string, back: string): Promise<string> {
  const user = await candidate(userId);
  if (!user) throw refused();
  await refuseHeld(user);
  if (!user.isEnrolled && !(await mustUseTwoFactor(user.source))) {
    await beginSession(user);
    return back;
  }
  const id = randomUUID();
  await db().verification.deleteMany({ where: { expiresAt: { lt: new Date() } } });
  await db().verification.create({
    data: { id, identifier: userId, value: user.stamp, expiresAt: new Date(Date.now() + SIGN_IN_MS) },
  });
  await waiting.write(id);
  return `/sign-in/two-factor?back=${encodeURIComponent(back)}`;
}

/** Returns the user whose second step this browser may take. */
export async function waitingUser(): Promise<Candidate | undefined> {
  const id = await waiting.read();
  const row = id && (await db().verification.findFirst({ where: { id, expiresAt: { gt: new Date() } } }));
  if (!row) return undefined;
  const user = await candidate(row.identifier);
  return user?.stamp === row.value ? user : undefined;
}

/** Ends the wait for the second step. Returns whether this call ended it. */
export async function endWaiting(): Promise<boolean> {
  const id = await waiting.read();
  if (!id) return false;
  await waiting.clear();
  return (await db().verification.deleteMany({ where: { id } })).count > 0;
}

/** Signs in with an authenticator code or a recovery code. Throws TWO-FACTOR-CODE, SIGN-IN-WAIT and SIGN-IN-EXPIRED. */
export async function takeSecondStep(code: string): Promise<void> {
  const user = await waitingUser();
  if (!user) throw signInExpired();
  const factor = await spendCode(user.id, code).catch(async (error: AppError) => {
    if (error.code !== 'SIGN-IN-WAIT') await auditRefusal(user.name, user.source, error);
    throw error;
  });
  if (!(await endWaiting())) throw signInExpired();
  await beginSession(user, factor);
}

/** Sets up the authenticator that a user must have, and signs them in. Returns their recovery codes. */
export async function enrolAtSignIn(input: EnrolInput): Promise<string[]> {
  const user = await waitingUser();
  if (!user || user.isEnrolled) throw signInExpired();
  const actor = await visitor(user.name, user.id);
  const codes = await auditingRefusal(actor, { action: 'two-factor.enrol' }, () =>
    enrol({ id: user.id }, input, actor),
  );
  await endWaiting();
  await beginSession(user, factors.authenticator);
  return codes;
}
