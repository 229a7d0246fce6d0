import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';

const FORMAT = 'v1';

/** Matches what `encrypt` returns, anywhere in a text. */
export const ENCRYPTED = /v1\.[A-Za-z0-9+/]{16}\.[A-Za-z0-9+/]{22}==\.[A-Za-z0-9+/]*={0,2}/g;

/** Returns the contents of a new key file. */
export const newKeyText = (): string => `${randomBytes(32).toString('base64')}\n`;

/** Returns the key in a key file's text, or undefined when that is not 32 bytes in base64. */
export function parseKey(text: string): Buffer | undefined {
  const bytes = Buffer.from(text.trim(), 'base64');
  return bytes.length === 32 ? bytes : undefined;
}

/** Encrypts with AES-256-GCM; `context` is authenticated, not stored. */
export function encrypt(key: Buffer, secret: string, context: string): string {
  const iv = randomBytes(12);
  const cipher = createCipheriv('aes-256-gcm', key, iv).setAAD(Buffer.from(context));
  const body = Buffer.concat([cipher.update(secret, 'utf8'), cipher.final()]);
  return [FORMAT, ...[iv, cipher.getAuthTag(), body].map((part) => part.toString('base64'))].join('.');
}

/** Decrypts what `encrypt` returned; throws when the key or the context differs. */
export function decrypt(key: Buffer, sealed: string, context: string): string {
  const [format, iv, tag, body] = sealed.split('.');
  if (format !== FORMAT || !iv || !tag || body === undefined) throw new Error('format');
  const decipher = createDecipheriv('aes-256-gcm', key, Buffer.from(iv, 'base64')).setAAD(
    Buffer.from(context),
  );
  decipher.setAuthTag(Buffer.from(tag, 'base64'));
  return Buffer.concat([decipher.update(Buffer.from(body, 'base64')), decipher.final()]).toString('utf8');
}

/** Returns a text that changes whenever one of these values is replaced. It comes from their random IVs, so it says nothing about a secret. */
export const secretMark = (...sealed: (string | null)[]): string =>
  sealed.map((each) => each?.split('.')[1]?.slice(0, 8) ?? '').join('');

/** Derives a key in hex, bound to `purpose`. */
export const derive = (key: Buffer, purpose: string): string =>
  createHmac('sha256', key).update(purpose).digest('hex');
