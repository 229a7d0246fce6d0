// Reads values that earlier versions stored or send as text only. The patterns are frozen copies of what those
// versions wrote. Keep them when a message is reworded, and never build them from today's messages.

/** Returns whether a restore point's damage, as Deck 0.11 and earlier stored it, means that its manifest was not there. */
export const saidNotFound = (seen: string): boolean => seen.endsWith('manifest.json: not found');

/** Returns the error of a failed start, as Deck 0.11 and earlier stored it, without the node and how it failed. */
export const withoutFailedStart = (en: string): string => en.replace(/^.* did not start: [^.]*\. ?/, '');

/** Returns whether Deck 0.11 or earlier asks for a new token in this remedy. */
export const saidToSendToken = (en: string): boolean => en.includes('Authorization');

/** Returns whether a remedy of Deck 0.11 or earlier may be about another cluster. */
export const saidOtherCluster = (en: string): boolean =>
  /\b(that|other|another|each|existing) (cluster|server|one)\b|Overview of |has moved/.test(en);

/** Returns the part of a rejected login's remedy, in either language, before Deck 0.12 or earlier says how to retry. */
export const beforePausedLogin = (remedy: string): string =>
  remedy.replace(
    /(To avoid locking the account, Deck has stopped using|为避免账户被锁定，Deck 已停止使用).*/s,
    '',
  );
