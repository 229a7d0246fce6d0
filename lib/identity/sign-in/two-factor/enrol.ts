import 'server-only';
import { createOTP } from '@better-auth/utils/otp';
import { encode } from 'uqr';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { endStreamsOfSession } from '@/lib/identity/auth/streams';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { EnrolInput } from '../schemas';
import { encryptFor, tryDecrypt } from '../secrets';
import { newRecoveryCodes, randomText, recoveryHash, stepOf } from './codes';
import { spendCode, wrongCode } from './verify';

/** A new secret for an authenticator app. Deck stores nothing until a code proves that the app has it. */
export interface Offer {
  /** The secret in Base32, for typing. */
  key: string;
  /** The QR code as an SVG path in a square of `size` units. */
  qr: { size: number; path: string };
  /** The encrypted secret, which comes back with the first code. */
  ticket: string;
}

export function offerAuthenticator({ id, name }: { id: string; name: string }): Offer {
  const secret = randomText(32);
  const url = new URL(createOTP(secret).url('DolphinDB Deck', name));
  // Some apps show a plus sign where the query has one for a space.
  const { size, data } = encode(url.href.replaceAll('+', '%20'), { border: 4 });
  const path = data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ''))).join('');
  return {
    key: url.searchParams.get('secret') ?? '',
    qr: { size, path },
    ticket: encryptFor('enrolment', id, secret),
  };
}

async function storeRecoveryCodes(tx: Tx, userId: string): Promise<string[]> {
  const codes = newRecoveryCodes();
  await tx.recoveryCode.deleteMany({ where: { userId } });
  await tx.recoveryCode.createMany({
    data: codes.map((code) => ({ id: recoveryHash(userId, code), userId })),
  });
  return codes;
}

/** The form has two codes, and this error is about the old authenticator's. */
function atCurrent(error: unknown): never {
  if (!isAppError(error) || error.code !== 'TWO-FACTOR-CODE') throw error;
  throw new AppError(error.code, { ...error.text, ...error.detail, fields: { current: error.text } });
}

/** Sets up or replaces a user's authenticator, and ends their other sessions. Returns new recovery codes. Throws TWO-FACTOR-CODE. */
export async function enrol(
  { id, sessionId = '' }: { id: string; sessionId?: string },
  input: EnrolInput,
  actor: Actor,
): Promise<string[]> {
  const secret = tryDecrypt('enrolment', id, input.ticket);
  const lastStep = secret && (await stepOf(secret, input.code));
  if (!secret || !lastStep) throw wrongCode();
  const replaces = (await db().twoFactor.count({ where: { id } })) > 0;
  if (replaces) await spendCode(id, input.current ?? '').catch(atCurrent);
  const { codes, ended } = await db().$transaction(async (tx) => {
    if (replaces) await tx.twoFactor.deleteMany({ where: { id } });
    else if (await tx.twoFactor.count({ where: { id } })) throw wrongCode();
    await tx.twoFactor.create({
      data: { id, lastStep, secretSealed: encryptFor('authenticator', id, secret) },
    });
    const where = { userId: id, id: { not: sessionId } };
    const ended = await tx.session.findMany({ where, orderBy: { id: 'asc' } });
    await tx.session.deleteMany({ where });
    await writeAudit(tx, actor, { action: 'two-factor.enrol', ...about('user', id, actor.userName) });
    return { codes: await storeRecoveryCodes(tx, id), ended };
  });
  for (const session of ended) endStreamsOfSession({ id, sessionId: session.id });
  return codes;
}

/** Replaces a user's recovery codes, after checking one of their codes. */
export async function renewRecoveryCodes(id: string, code: string, actor: Actor): Promise<string[]> {
  await spendCode(id, code);
  return db().$transaction(async (tx) => {
    await writeAudit(tx, actor, {
      action: 'two-factor.recovery-codes',
      ...about('user', id, actor.userName),
    });
    return storeRecoveryCodes(tx, id);
  });
}
