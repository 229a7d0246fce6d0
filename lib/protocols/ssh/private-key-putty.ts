// sshpk neither decrypts version 3 nor checks the MAC, which is what detects a wrong passphrase.
// Format: https://the.earth.li/~sgtatham/putty/latest/htmldoc/AppendixC.html
import { createDecipheriv, createHash, createHmac } from 'node:crypto';
import { argon2dAsync, argon2iAsync, argon2idAsync } from '@noble/hashes/argon2.js';
import { keyError } from './private-key-errors';

const ARGON2 = new Map([
  ['Argon2d', argon2dAsync],
  ['Argon2i', argon2iAsync],
  ['Argon2id', argon2idAsync],
]);
/** PuTTYgen's default is 8 MiB and a few dozen passes. */
const MAX_KIB = 128 * 1024;
const MAX_KIB_PASSES = 2 ** 21;

type Field = (name: string) => string;
interface Keys {
  cipher: Buffer;
  iv: Buffer;
  mac: Buffer;
}

function keysOfVersion2(passphrase: string): Keys {
  const sha1 = (prefix: string) => createHash('sha1').update(prefix).update(passphrase).digest();
  return {
    cipher: Buffer.concat([sha1('\0\0\0\0'), sha1('\0\0\0\x01')]).subarray(0, 32),
    iv: Buffer.alloc(16),
    mac: sha1('putty-private-key-file-mac-key'),
  };
}

async function keysOfVersion3(field: Field, passphrase: string): Promise<Keys> {
  let bytes = Buffer.alloc(0);
  if (passphrase) {
    const derive = ARGON2.get(field('Key-Derivation'));
    const [m = 0, t = 0, p = 0] = ['Memory', 'Passes', 'Parallelism'].map((name) =>
      Number(field(`Argon2-${name}`)),
    );
    if (!derive) throw keyError('damaged');
    if (m > MAX_KIB || m * t > MAX_KIB_PASSES) throw keyError('costly');
    bytes = Buffer.from(
      await derive(passphrase, Buffer.from(field('Argon2-Salt'), 'hex'), { m, t, p, dkLen: 80 }),
    );
  }
  return { cipher: bytes.subarray(0, 32), iv: bytes.subarray(32, 48), mac: bytes.subarray(48) };
}

function withLength(part: string | Buffer): Buffer {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(Buffer.byteLength(part));
  return Buffer.concat([length, Buffer.from(part)]);
}

/** Returns a PuTTY key of version 2 or 3 without its encryption, for sshpk. Throws CREDENTIAL-KEY. */
export async function decryptPuttyKey(text: string, passphrase: string | undefined): Promise<string> {
  const lines = text
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter(Boolean);
  const indexOf = (name: string) => lines.findIndex((line) => line.startsWith(`${name}:`));
  const field: Field = (name) => lines[indexOf(name)]?.slice(name.length + 2) ?? '';
  const block = (name: string) =>
    Buffer.from(lines.slice(indexOf(name) + 1, indexOf(name) + 1 + Number(field(name))).join(''), 'base64');
  const version = indexOf('PuTTY-User-Key-File-3') === -1 ? 2 : 3;
  const algorithm = field(`PuTTY-User-Key-File-${version}`);
  const encryption = field('Encryption');
  if (!algorithm || !field('Private-MAC')) throw keyError('damaged');
  if (!/^(ssh-(rsa|dss|ed25519)|ecdsa-sha2-nistp\d+)$/.test(algorithm)) throw keyError('algorithm');
  const isEncrypted = encryption !== 'none';
  if (isEncrypted && !passphrase) throw keyError('locked');
  const secret = (isEncrypted && passphrase) || '';
  const keys = version === 2 ? keysOfVersion2(secret) : await keysOfVersion3(field, secret);
  const publicPart = block('Public-Lines');
  let privatePart = block('Private-Lines');
  if (isEncrypted) {
    const decipher = createDecipheriv('aes-256-cbc', keys.cipher, keys.iv).setAutoPadding(false);
    privatePart = Buffer.concat([decipher.update(privatePart), decipher.final()]);
  }
  const signed = [algorithm, encryption, field('Comment'), publicPart, privatePart].map(withLength);
  const mac = createHmac(version === 2 ? 'sha1' : 'sha256', keys.mac).update(Buffer.concat(signed));
  if (mac.digest('hex') !== field('Private-MAC').toLowerCase())
    throw keyError(isEncrypted ? 'locked' : 'damaged');
  return [
    `PuTTY-User-Key-File-2: ${algorithm}`,
    'Encryption: none',
    'Comment: key',
    `Public-Lines: 1\n${publicPart.toString('base64')}`,
    `Private-Lines: 1\n${privatePart.toString('base64')}`,
  ].join('\n');
}
