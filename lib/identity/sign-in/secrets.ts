import 'server-only';
import { seal, unseal } from '@/lib/platform/secrets/seal';

/** The contexts of columns follow the rule in lib/platform/secrets/reencrypt.ts. The others protect values that a browser holds. */
const contexts = {
  provider: (id: string) => `sign-in-provider:${id}:secret`,
  refreshToken: (userId: string) => `external-identity:${userId}:refreshToken`,
  authenticator: (userId: string) => `two-factor:${userId}:secret`,
  enrolment: (userId: string) => `enrolment:${userId}`,
  cookie: (name: string) => `cookie:${name}`,
};
type Kind = keyof typeof contexts;

export const encryptFor = (kind: Kind, id: string, secret: string): string =>
  seal(secret, contexts[kind](id));

/** Throws SECRET-UNREADABLE. */
export const decryptFor = (kind: Kind, id: string, sealed: string): string =>
  unseal(sealed, contexts[kind](id));

/** Like `decryptFor`, but returns undefined for a value that was altered or made with another key. */
export function tryDecrypt(kind: Kind, id: string, sealed: string): string | undefined {
  try {
    return decryptFor(kind, id, sealed);
  } catch {
    return undefined;
  }
}
