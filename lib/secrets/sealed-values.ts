import 'server-only';
import { mapStrings, replaceSecrets } from '@/lib/config/secret-values';
import { logger } from '@/lib/logger';
import { singleton } from '@/lib/singleton';
import { seal, unseal } from './seal';

const SEALED = 'deck-sealed:';
const IN_LINE = /\b(\w+)([ \t]*=[ \t]*)(deck-sealed:[\w.+/=]+)/g;

/** A value opens only as the value of the same parameter, so that it cannot be moved to where it would be shown. */
const location = (name: string) => `parameter:${name}`;

/** Runs reject such a value (`bindStep`). This warns the administrator earlier. */
function warnOnce(parameter: string): void {
  const warned = singleton('unreadable-parameters', () => new Set<string>());
  if (!warned.has(parameter))
    logger().warn({ parameter }, 'a stored value cannot be decrypted with the current key');
  warned.add(parameter);
}

/** What another key has sealed stays as it is: the rest of its document can still be read, and it is not sealed twice. */
function open(sealed: string, name: string): string {
  try {
    return unseal(sealed.slice(SEALED.length), location(name));
  } catch {
    warnOnce(name);
    return sealed;
  }
}

/** Returns JSON as it is stored: the secret values of its documents, specs and plans are sealed, each on its own. */
export function sealValues<T>(from: T): T {
  return replaceSecrets(from, (value, name) =>
    value.startsWith(SEALED) ? value : SEALED + seal(value, location(name)),
  );
}

/** Returns JSON as it was before `sealValues`; what the present key does not open stays sealed. */
export function openValues<T>(from: T): T {
  if (!holdsSealed(from)) return from;
  return mapStrings(from, (text, name) => {
    if (!text.includes(SEALED)) return text;
    if (text.startsWith(SEALED)) return open(text, name);
    return text.replace(
      IN_LINE,
      (_, own: string, mark: string, sealed: string) => own + mark + open(sealed, own),
    );
  });
}

/** Returns whether any value is still sealed. */
export function holdsSealed(from: unknown): boolean {
  if (typeof from === 'string') return from.includes(SEALED);
  if (typeof from !== 'object' || from === null || ArrayBuffer.isView(from)) return false;
  return Object.values(from).some(holdsSealed);
}
