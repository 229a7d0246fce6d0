import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { dirForTest } from '@/lib/testing/temp-dir';
import { knownKeys, readKnownHosts } from './known-hosts';
import { readSecret } from './secret-source';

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

test('known_hosts and key files in UTF-16 need a byte order mark', async () => {
  const file = `${dirForTest('deck-keys-')}/file`;
  for (const read of [() => readKnownHosts(file), () => readSecret({ file }, '--ssh-key')]) {
    writeFileSync(file, `\ufeff${key}`, 'utf16le');
    expect(await read()).toBe(key);
    writeFileSync(file, key, 'utf16le');
    await expect(read()).rejects.toThrow('UTF-16 without a byte order mark');
  }
});

test('a revoked key is reported under any name', () => {
  expect(knownKeys(`@revoked db1 ${key}`, { address: '10.0.0.1', port: 22 })).toEqual({
    listed: [],
    revoked: [fingerprint],
  });
});
