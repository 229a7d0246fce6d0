import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { countLogin } from './login-limit';

const cluster = (controllerSettings: Record<string, string>) => ({
  id: randomUUID(),
  consoleUser: 'admin',
  spec: { controllerSettings, nodes: [] },
});

test.each<[Record<string, string>, string, number]>([
  [{}, 'admin', 4],
  [{}, 'eve', 20],
  [{ enhancedSecurityVerification: 'true' }, 'eve', 4],
  [{ enhancedSecurityVerification: 'true', failedLoginAttempts: '3' }, 'admin', 2],
  [{ enhancedSecurityVerification: 'true', failedLoginAttempts: '1' }, 'admin', 0],
  [{ enhancedSecurityVerification: 'true', failedLoginAttempts: '1' }, 'eve', 1],
])('with %j, Deck sends %s’s wrong password %i times out of 20', (settings, user, expected) => {
  const hardened = cluster(settings);
  let sent = 0;
  try {
    for (; sent < 20; sent++) countLogin(hardened, user, 1);
  } catch (error) {
    expect(error).toMatchObject({ code: 'QUERY-LOGIN-LIMIT' });
  }
  expect(sent).toBe(expected);
});

test('successful logins do not count, and failures expire with the server’s lock time', () => {
  const hardened = cluster({ failedLoginAttempts: '2', failedLoginLockTime: '30' });
  countLogin(hardened, 'admin', 1)();
  countLogin(hardened, 'admin', 1);
  expect(() => countLogin(hardened, 'admin', 29 * 60_000)).toThrow('QUERY-LOGIN-LIMIT');
  expect(() => countLogin(hardened, 'admin', 31 * 60_000)).not.toThrow();
});
