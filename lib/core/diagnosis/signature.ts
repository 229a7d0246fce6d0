import type { Remedy, Text } from '@/lib/core/text';

/**
 * What a message means for the process that wrote it.
 * - `fatal`: the process has exited, or its start has failed.
 * - `startup`: fatal during a start. On a running node the same words come from a user's script and are ignored.
 * - `obstacle`: can block a start, but a running node survives it.
 * - `runtime`: a problem of a running node; never the reason for a failed start.
 * - `routine`: documented as harmless.
 * - `stop`: an orderly shutdown.
 */
export type Impact = 'fatal' | 'startup' | 'obstacle' | 'runtime' | 'routine' | 'stop';

/** A known problem and what to do about it. */
export interface Explanation {
  code: string;
  impact: Impact;
  cause: Text;
  remedy: Remedy;
  /** DolphinDB's error code, such as `S00002`, when the message has one. */
  refId?: string;
}

/** Recognizes a message that has no error code. In `cause`, `$1` stands for the first group of the pattern that matched. */
export interface Signature extends Explanation {
  /** Matched against the message without its timestamp and level. */
  pattern: RegExp;
  /** Levels at which it counts, where that differs from WARNING, ERROR and no level. */
  levels?: readonly string[];
  /** A further condition on `$1`. */
  accepts?: (value: string) => boolean;
}

export const ANY_LEVEL = ['INFO', 'WARNING', 'ERROR', ''] as const;

/** Builds a signature. */
export function sign(code: string, impact: Impact, pattern: RegExp, cause: Text, remedy: Remedy): Signature {
  return { code, impact, pattern, cause, remedy };
}
