const OF_SSH: ReadonlySet<string> = new Set([
  'SSH-AUTH',
  'SSH-CANCELLED',
  'SSH-COMMAND',
  'SSH-FILE',
  'SSH-HASH',
  'SSH-HOST-KEY-CHANGED',
  'SSH-HOST-KEY-UNKNOWN',
  'SSH-LOST',
  'SSH-NO-SESSION',
  'SSH-NO-SPACE',
  'SSH-NO-SUDO',
  'SSH-SUDO-PASSWORD',
  'SSH-TIMEOUT',
  'SSH-UNREACHABLE',
]);

/** Deck does not even try to connect. */
const OF_RECORD: ReadonlySet<string> = new Set(['HOST-KEY-MISSING', 'HOST-WAY']);

/** Returns whether a code means that a connection, command or transfer failed. */
export const isSshFailure = (code: string): boolean => OF_SSH.has(code);

/** Returns whether a code means that Deck could not ask a host, and so says nothing about what is on it. */
export const isHostFailure = (code: string): boolean => isSshFailure(code) || OF_RECORD.has(code);

const NO_RESPONSE: ReadonlySet<string | undefined> = new Set(['SSH-UNREACHABLE', 'SSH-TIMEOUT', 'SSH-LOST']);

/** Returns whether a code means that the host did not respond, as opposed to rejecting Deck. */
export const isNoResponse = (code: string | undefined): boolean => NO_RESPONSE.has(code);
