import type { ExecOptions, HostConnection } from '@/lib/protocols/ssh/types';

export interface ClockSample {
  offsetMs: number;
  uncertaintyMs: number;
}

/** Parses the output of `date +%s%N` into ms since 1970. Without `%N` (busybox) it has whole seconds. Undefined for any other output. */
export function readDate(line: string): number | undefined {
  const digits = /^(\d{9,11}?)(\d{9})?$/.exec(line.trim());
  if (!digits?.[1]) return undefined;
  return Number(digits[1]) * 1000 + (digits[2] ? Number(digits[2]) / 1e6 : 500);
}

/**
 * Bounds a host's clock offset: each line was printed after the command was sent and before the line arrived. Takes
 * the send time and, for each line, the host's time and the local arrival time.
 */
export function clockOffset(sentAt: number, samples: { hostMs: number; arrivedAt: number }[]): ClockSample {
  const lower = Math.max(...samples.map(({ hostMs, arrivedAt }) => hostMs - arrivedAt));
  const upper = Math.max(lower, Math.min(...samples.map(({ hostMs }) => hostMs)) - sentAt);
  return { offsetMs: Math.round((lower + upper) / 2), uncertaintyMs: Math.ceil((upper - lower) / 2) };
}

/** Reads a host's clock. Returns undefined if the host reports no time. */
export async function readClock(
  conn: HostConnection,
  options: ExecOptions,
): Promise<ClockSample | undefined> {
  const samples: { hostMs: number; arrivedAt: number }[] = [];
  const onLine = (_stream: 'out' | 'err', line: string) => {
    const hostMs = readDate(line);
    if (hostMs !== undefined) samples.push({ hostMs, arrivedAt: Date.now() });
  };
  const sentAt = Date.now();
  await conn.exec('date +%s%N', { ...options, onLine, label: 'read the clock' });
  return samples.length > 0 ? clockOffset(sentAt, samples) : undefined;
}
