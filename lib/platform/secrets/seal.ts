import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dataPath } from '@/lib/core/env';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { decrypt, derive, encrypt, newKeyText, parseKey } from './cipher';
import { keyFileOf } from './key-file';

export const keyFile = () => keyFileOf(dataPath());

/** Returns whether the key file exists. */
export function keyExists(): boolean {
  return existsSync(keyFile());
}

const otherKey = () => singleton('other-seal-key', () => new AsyncLocalStorage<Buffer>());

/** Runs `work` with a key that is not installed yet, such as a backup's. */
export const withKey = <T>(bytes: Buffer, work: () => T): T => otherKey().run(bytes, work);

/**
 * Returns the 32-byte key that encrypts secrets, from `DECK_KEY_FILE` or `key` in the data directory. The file is
 * created on first use with mode 0600.
 */
function key(): Buffer {
  return (
    otherKey().getStore() ??
    singleton('seal-key', () => {
      const file = keyFile();
      if (!existsSync(file)) {
        writeFileSync(file, newKeyText(), { mode: 0o600, flag: 'wx' });
        chmodSync(file, 0o600);
      }
      const bytes = parseKey(readFileSync(file, 'utf8'));
      if (!bytes) {
        throw new AppError('SECRET-KEY', {
          en: `The key file ${file} does not contain 32 bytes in base64. Restore the original key file, which Deck used to encrypt its stored secrets.`,
          zh: `密钥文件 ${file} 的内容不是 32 字节的 base64。请恢复 Deck 加密机密信息时所用的原密钥文件。`,
        });
      }
      return bytes;
    })
  );
}

/** Encrypts a secret (AES-256-GCM) for storage. `context` binds it to its location, so that the value cannot be moved to another row. */
export function seal(secret: string, context: string): string {
  return encrypt(key(), secret, context);
}

/** Returns SECRET-UNREADABLE, for a value that the current key cannot decrypt. */
export function unreadable(cause?: unknown): AppError {
  return new AppError('SECRET-UNREADABLE', {
    en: 'Deck cannot decrypt a stored secret with its current encryption key file.',
    zh: '无法用当前密钥文件解密已保存的机密信息。',
    cause,
    remedy: {
      en: 'Restore the key file that Deck originally used to encrypt its stored secrets. Alternatively, enter the affected password or other secret again.',
      zh: '请恢复 Deck 加密机密信息时所用的原密钥文件，或重新录入该机密信息。',
    },
  });
}

/** Decrypts the output of `seal`. Throws SECRET-UNREADABLE if the key differs or the value was altered. */
export function unseal(sealed: string, context: string): string {
  try {
    return decrypt(key(), sealed, context);
  } catch (cause) {
    throw unreadable(cause);
  }
}

/** Derives a key from the encryption key, bound to `purpose`. */
export function derivedKey(purpose: string): string {
  return derive(key(), purpose);
}
