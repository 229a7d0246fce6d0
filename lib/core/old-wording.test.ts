import { expect, test } from 'vitest';
import { pausedRemedy } from './login-guard';
import { beforePausedLogin } from './old-wording';

test.each([
  [
    'Add the public key. To avoid locking the account, Deck has stopped using the rejected credential. Enter the valid password. In the API: GET /connections.',
    'Add the public key. ',
  ],
  ['请加入公钥。为避免账户被锁定，Deck 已停止使用该凭据。请输入当前有效的密码或重试。', '请加入公钥。'],
  ['Check the user name.', 'Check the user name.'],
])('the advice to retry a login is cut from a stored remedy (%#)', (stored, rest) => {
  expect(beforePausedLogin(stored)).toBe(rest);
});

// Hosts store this remedy. After rewording it, add its new opening to the pattern, and keep the old one.
test('the current advice to retry a login will be recognised when it is old', () => {
  expect([pausedRemedy.en, pausedRemedy.zh].map(beforePausedLogin)).toEqual(['', '']);
});
