import { z } from 'zod';
import { severities } from '@/lib/alerts/severity';
import { lineHead, microsOf } from '@/lib/monitoring/logs/format';
import { maskLikelySecrets } from '@/lib/monitoring/logs/redactor';
import type { LogPattern } from './log-patterns';

/** DolphinDB's guide to log monitoring alerts on more than two out-of-memory lines in five minutes. */
export const REPEATS = 3;
const REPEAT_MS = 5 * 60_000;
const SHOWN_CHARS = 500;

/** The newest line of a node's log that matched a pattern. */
export const StoredHit = z.object({
  alias: z.string(),
  pattern: z.string(),
  name: z.object({ en: z.string(), zh: z.string() }),
  severity: z.enum(severities),
  line: z.string(),
  /** When it was written, on Deck's clock. Older versions stored when they had read it. */
  at: z.number(),
  isBuiltIn: z.boolean().optional(),
  /** When the last series of repeats began. */
  repeatedAt: z.number().optional(),
  /** The last matches, in microseconds on the node's clock, which may begin the next series. */
  recent: z.array(z.number()).optional(),
});
export type StoredHit = z.infer<typeof StoredHit>;

export interface LogClock {
  zoneMinutes: number;
  aheadMs: number;
}

/** One reading of a node's log. Its lines were written between `since` and `now`, whatever their timestamps say. */
export interface ScanWindow {
  alias: string;
  clock: LogClock | undefined;
  since: number;
  now: number;
}

/** Returns the hit for a pattern's new lines. A line counts as just written if its time or the node's clock is unknown. */
export function hitOf(
  { text, name, severity, isBuiltIn, escalates }: LogPattern,
  lines: string[],
  { alias, clock, since, now }: ScanWindow,
  before: StoredHit | undefined,
): StoredHit {
  const aheadMs = clock ? clock.zoneMinutes * 60_000 + clock.aheadMs : 0;
  const onDeck = (micros: number): number => (clock ? Math.round(micros / 1000 - aheadMs) : now);
  const byTime = new Map(
    lines.map((line) => [microsOf(lineHead(line)?.stamp ?? '') || (now + aheadMs) * 1000, line]),
  );
  const newest = Math.max(...byTime.keys());
  const at = Math.min(now, Math.max(since, onDeck(newest)));
  // The line leaves Deck, so anything that looks like a secret goes too.
  const line = maskLikelySecrets(byTime.get(newest) ?? '').slice(0, SHOWN_CHARS);
  const hit = { alias, pattern: text, name, severity, line, at, isBuiltIn };
  if (!escalates) return hit;
  // A failed scan is repeated, so a line can come twice.
  const times = [...new Set([...(before?.recent ?? []), ...byTime.keys()])]
    .filter((time) => time <= newest)
    .sort((a, b) => a - b);
  const first = times.findLast(
    (time, n) => (times[n + REPEATS - 1] ?? Number.NaN) - time <= REPEAT_MS * 1000,
  );
  const repeatedAt = first === undefined ? before?.repeatedAt : at - Math.round((newest - first) / 1000);
  return { ...hit, severity: 'warning', recent: times.slice(1 - REPEATS), ...(repeatedAt && { repeatedAt }) };
}
