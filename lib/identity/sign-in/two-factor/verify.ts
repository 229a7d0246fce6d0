import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { countTry, forgetTries } from '@/lib/identity/auth/throttle';
import { db } from '@/lib/platform/db/client';
import { decryptFor } from '../secrets';
import { hasLetters, isAuthenticatorCode, recoveryHash, stepOf } from './codes';

export const factors = {
  authenticator: { en: 'Authenticator app', zh: '身份验证器' },
  recoveryCode: { en: 'Recovery code', zh: '恢复码' },
};

/** A correct password does not reset this count. */
export const codeTries = (userId: string): string[] => [`two-factor:${userId}`];

export const wrongCode = (): AppError =>
  new AppError('TWO-FACTOR-CODE', {
    en: 'The code is incorrect or was already used.',
    zh: '验证码不正确或已被使用。',
    remedy: {
      en: 'Wait for your authenticator app to show a new code, then enter it. If that code fails too, check the clocks of your phone and of Deck’s server.',
      zh: '请等身份验证器显示新的验证码后再输入。如仍失败，请检查手机和 Deck 服务器的时间是否准确。',
    },
  });

const wrongRecoveryCode = (): AppError =>
  new AppError('TWO-FACTOR-CODE', {
    en: 'This recovery code is incorrect or was already used.',
    zh: '该恢复码不正确或已被使用。',
    remedy: {
      en: 'Each recovery code works once. Enter another one from your newest list. If none is left, use your authenticator app, or ask an administrator to reset your two-factor sign-in.',
      zh: '每个恢复码只能使用一次，请换用最新一批恢复码中的另一个。如果已全部用完，请使用身份验证器，或请管理员重置您的双重认证。',
    },
  });

async function spendAuthenticatorCode(id: string, code: string): Promise<boolean> {
  const row = await db().twoFactor.findUnique({ where: { id } });
  const step = row && (await stepOf(decryptFor('authenticator', id, row.secretSealed), code));
  if (!step) return false;
  const where = { id, lastStep: { lt: step } };
  return (await db().twoFactor.updateMany({ where, data: { lastStep: step } })).count > 0;
}

async function spendRecoveryCode(userId: string, code: string): Promise<boolean> {
  return (
    (await db().recoveryCode.deleteMany({ where: { id: recoveryHash(userId, code), userId } })).count > 0
  );
}

/** Accepts an authenticator code or a recovery code once, and returns which it was. Throws TWO-FACTOR-CODE and SIGN-IN-WAIT. */
export async function spendCode(userId: string, code: string): Promise<Text> {
  await countTry(codeTries(userId));
  const fromApp = isAuthenticatorCode(code);
  if (!(await (fromApp ? spendAuthenticatorCode : spendRecoveryCode)(userId, code)))
    throw hasLetters(code) ? wrongRecoveryCode() : wrongCode();
  await forgetTries(codeTries(userId));
  return fromApp ? factors.authenticator : factors.recoveryCode;
}
