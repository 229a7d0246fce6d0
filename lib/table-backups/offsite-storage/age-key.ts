import { bech32 } from '@scure/base';

/* An age identity is 32 bytes in Bech32 (https://c2sp.org/age). The browser generates it, so this file uses no Node.js API. */

export const formatAgeKey = (secret: Uint8Array): string =>
  bech32.encodeFromBytes('age-secret-key-', secret).toUpperCase();

export const newAgeKey = (): string => formatAgeKey(crypto.getRandomValues(new Uint8Array(32)));

/** Returns the secret of the key in `text`, which may be a whole file from `age-keygen`. Undefined if there is none or it is mistyped. */
export function parseAgeKey(text: string): Uint8Array | undefined {
  const [key = ''] = /age-secret-key-1[a-z0-9]{58}(?![a-z0-9])/.exec(text.toLowerCase()) ?? [];
  const decoded = bech32.decodeUnsafe(key);
  return (decoded && bech32.fromWordsUnsafe(decoded.words)) || undefined;
}
