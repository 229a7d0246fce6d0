import { expect, test } from 'vitest';
import { knownKeys } from './known-hosts';

// From ssh-keygen, with -l and -H.
const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINyR1NWYkHaB4aml2SMd2bFvd/fpamhTL8BVFbBVTcQ9';
const fingerprint = 'SHA256:qrNovRshe38nStIMcoYZeT1RyEZMN+KDzGOi4VhTkAU';
const hashed = '|1|JetMhHUXvPyau+6RAzhTVX8U0Dw=|ZePzK7i0vN5lHQ3LSxqmebn/C5s=';

test.each([
  ['db1.example', 22, true],
  ['other,DB1.example', 22, true],
  ['db?.*', 22, true],
  ['[db1.example]:2222', 2222, true],
  [hashed, 2222, true],
  [hashed, 22, false],
  ['db1.example', 2222, false],
  ['db1.exampl.', 22, false],
  ['*.example,!db1.*', 22, false],
  ['#old,db1.example', 22, false],
  ['@cert-authority *', 22, false],
  ['(', 22, false],
])('the line for %s, on port %i, is trusted: %s', (names, port, trusted) => {
  const { listed } = knownKeys(`broken line\r\n\r\n ${names}\t${key} comment\r\n`, {
    address: 'Db1.example',
    port,
  });
  expect(listed).toEqual(trusted ? [fingerprint] : []);
});

test('a revoked key is reported under any name', () => {
  expect(knownKeys(`@revoked db1 ${key}`, { address: '10.0.0.1', port: 22 })).toEqual({
    listed: [],
    revoked: [fingerprint],
  });
});
