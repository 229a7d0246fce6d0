import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  hkdfSync,
  type KeyObject,
  randomBytes,
} from 'node:crypto';

/* The age v1 format (https://c2sp.org/age), for files with one X25519 recipient. */

export const CHUNK_BYTES = 64 * 1024;
export const TAG_BYTES = 16;
const NONCE_BYTES = 16;
/** The header, which has a fixed length for one recipient, and the payload's nonce. */
export const START_BYTES = 168 + NONCE_BYTES;

const HEADER = /^age-encryption\.org\/v1\n-> X25519 ([A-Za-z0-9+/]{43})\n([A-Za-z0-9+/]{43})\n--- /;
const PKCS8_PREFIX = Buffer.from('302e020100300506032b656e04220420', 'hex');
const AEAD = { authTagLength: TAG_BYTES };

export const encryptedSize = (bytes: number): number =>
  START_BYTES + bytes + TAG_BYTES * Math.max(1, Math.ceil(bytes / CHUNK_BYTES));

/** The inverse of `encryptedSize`. */
export const plainSize = (bytes: number): number =>
  Math.max(0, bytes - START_BYTES - TAG_BYTES * Math.ceil((bytes - START_BYTES) / (CHUNK_BYTES + TAG_BYTES)));

export const derive = (secret: Uint8Array, salt: Uint8Array | string, info: string): Buffer =>
  Buffer.from(hkdfSync('sha256', secret, salt, info, 32));

const base64 = (data: Buffer): string => data.toString('base64').replace(/=+$/, '');
const rawOf = (key: KeyObject): Buffer => key.export({ format: 'der', type: 'spki' }).subarray(-32);

function nonceOf(index: number, isLast: boolean): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUIntBE(index, 5, 6);
  nonce[11] = Number(isLast);
  return nonce;
}

/** `index` counts from 0. */
export function encryptChunk(key: Buffer, data: Buffer, index = 0, isLast = false): Buffer {
  const cipher = createCipheriv('chacha20-poly1305', key, nonceOf(index, isLast), AEAD);
  return Buffer.concat([cipher.update(data), cipher.final(), cipher.getAuthTag()]);
}

/** Returns undefined if the chunk was changed or the key is wrong. */
export function decryptChunk(key: Buffer, data: Buffer, index = 0, isLast = false): Buffer | undefined {
  const cipher = createDecipheriv('chacha20-poly1305', key, nonceOf(index, isLast), AEAD);
  try {
    cipher.setAuthTag(data.subarray(-TAG_BYTES));
    const plain = cipher.update(data.subarray(0, -TAG_BYTES));
    cipher.final();
    return plain;
  } catch {
    return undefined;
  }
}

function headerOf(share: Buffer, wrapped: Buffer, fileKey: Buffer): Buffer {
  const text = `age-encryption.org/v1\n-> X25519 ${base64(share)}\n${base64(wrapped)}\n---`;
  const mac = createHmac('sha256', derive(fileKey, '', 'header'))
    .update(text)
    .digest();
  return Buffer.from(`${text} ${base64(mac)}\n`);
}

export class AgeIdentity {
  private readonly privateKey: KeyObject;
  private readonly publicKey: KeyObject;
  private readonly recipient: Buffer;

  constructor(secret: Uint8Array) {
    const key = Buffer.concat([PKCS8_PREFIX, secret]);
    this.privateKey = createPrivateKey({ key, format: 'der', type: 'pkcs8' });
    this.publicKey = createPublicKey(this.privateKey);
    this.recipient = rawOf(this.publicKey);
  }

  private wrapKey(share: Buffer, privateKey: KeyObject, publicKey: KeyObject): Buffer {
    const salt = Buffer.concat([share, this.recipient]);
    return derive(diffieHellman({ privateKey, publicKey }), salt, 'age-encryption.org/v1/X25519');
  }

  /** Returns the first bytes of a new file, and the key for its chunks. */
  startFile(): { start: Buffer; key: Buffer } {
    const fileKey = randomBytes(16);
    const nonce = randomBytes(NONCE_BYTES);
    const ephemeral = generateKeyPairSync('x25519');
    const share = rawOf(ephemeral.publicKey);
    const wrapped = encryptChunk(this.wrapKey(share, ephemeral.privateKey, this.publicKey), fileKey);
    return {
      start: Buffer.concat([headerOf(share, wrapped, fileKey), nonce]),
      key: derive(fileKey, nonce, 'payload'),
    };
  }

  /** Returns the key for the chunks of a file with these first bytes. Undefined if they are damaged or for another identity. */
  openFile(start: Buffer): Buffer | undefined {
    const [share, wrapped] = (HEADER.exec(start.toString('latin1'))?.slice(1) ?? []).map((text) =>
      Buffer.from(text, 'base64'),
    );
    if (!share || !wrapped) return undefined;
    try {
      const key = { kty: 'OKP', crv: 'X25519', x: share.toString('base64url') };
      // It throws for a share that gives a secret of zeros, which the format forbids.
      const wrapKey = this.wrapKey(share, this.privateKey, createPublicKey({ key, format: 'jwk' }));
      const fileKey = decryptChunk(wrapKey, wrapped);
      if (!fileKey || !headerOf(share, wrapped, fileKey).equals(start.subarray(0, -NONCE_BYTES)))
        return undefined;
      return derive(fileKey, start.subarray(-NONCE_BYTES), 'payload');
    } catch {
      return undefined;
    }
  }
}
