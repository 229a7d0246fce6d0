import { createPrivateKey, createPublicKey, verify } from 'node:crypto';
import ssh2 from 'ssh2';
import { expect, test } from 'vitest';
import { newKeyPair } from './key-pair';
import { usableKey } from './private-key';

const message = Buffer.from('message');

function parse(text: string): ssh2.ParsedKey {
  const key = ssh2.utils.parseKey(text);
  if (key instanceof Error) throw key;
  return key;
}

// One public key in 256 begins with a zero byte, so 3,000 all but certainly include one.
test('every new key pair can be read, and its two halves match', () => {
  for (let count = 0; count < 3000; count++) {
    const pair = newKeyPair();
    expect(parse(pair.private).getPublicSSH().equals(parse(pair.public).getPublicSSH())).toBe(true);
  }
});

test('a pasted Ed25519 key signs correctly if both its halves begin with a zero byte', async () => {
  const pkcs8 = Buffer.concat([Buffer.from('302e020100300506032b657004220420', 'hex'), Buffer.alloc(32)]);
  const keys = Array.from({ length: 600 }, (_, seed) => {
    pkcs8.writeUInt16BE(seed, pkcs8.length - 2);
    return createPrivateKey({ key: pkcs8, format: 'der', type: 'pkcs8' });
  }).filter((key) => createPublicKey(key).export({ type: 'spki', format: 'der' }).at(-32) === 0);
  expect(keys.length).toBeGreaterThan(0);
  for (const key of keys) {
    const { privateKey } = await usableKey(String(key.export({ type: 'pkcs8', format: 'pem' })), undefined);
    expect(verify(null, message, key, parse(privateKey).sign(message))).toBe(true);
  }
});
