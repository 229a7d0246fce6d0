import type { Text } from '@/lib/core/text';

const provider: Text = {
  en: 'The identity provider did not confirm the sign-in.',
  zh: '身份提供方未确认本次登录。',
};

/** Releases up to 0.12 stored only the code of a refused sign-in. */
const reasons = new Map<unknown, Text>([
  ['SIGN-IN-REFUSED', { en: 'Incorrect user name or password.', zh: '用户名或密码不正确。' }],
  ['TWO-FACTOR-CODE', { en: 'The code is incorrect or was already used.', zh: '验证码不正确或已被使用。' }],
  ['SIGN-IN-WAIT', { en: 'Too many failed attempts.', zh: '失败次数过多。' }],
  ['SIGN-IN-EXPIRED', { en: 'The sign-in has expired.', zh: '本次登录已过期。' }],
  ['SIGN-IN-HELD', { en: 'The account is on hold after a restore.', zh: '账户在恢复后被挂起。' }],
  ['SIGN-IN-DISABLED', { en: 'The account is disabled.', zh: '账户已停用。' }],
  ['SIGN-IN-DIRECTORY', { en: 'The company directory is unavailable.', zh: '企业目录服务不可用。' }],
  ['SIGN-IN-PASSWORD-EXPIRED', { en: 'The password has expired.', zh: '密码已过期。' }],
  ['SIGN-IN-NO-ROLE', { en: 'None of the user’s groups has a role.', zh: '该用户所属的组均未分配角色。' }],
  ['SIGN-IN-NAME-TAKEN', { en: 'A different user has this name.', zh: '已有同名的其他用户。' }],
  [
    'SIGN-IN-UNREACHABLE',
    { en: 'Deck cannot reach the identity provider.', zh: 'Deck 无法连接身份提供方。' },
  ],
  ['SIGN-IN-CERTIFICATE', { en: 'The provider’s certificate is not valid.', zh: '身份提供方的证书无效。' }],
]);

export const signInReason = (code: unknown): Text | undefined =>
  reasons.get(code) ?? (String(code).startsWith('OIDC-') ? provider : undefined);
