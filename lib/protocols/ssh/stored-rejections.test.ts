import { expect, test } from 'vitest';
import { loginRemedy } from './login-errors';

test.each([
  ['offered: publickey', 'PasswordAuthentication yes'],
  ['offered: publickey\npartial success', 'AuthenticationMethods'],
])('the stored rejection %j still gets its advice', (seen, setting) => {
  expect(loginRemedy({ username: 'ddb', password: 'x' }, seen)?.en).toContain(setting);
});
