// Asks a host for a node's time zone, because only the host knows its daylight saving rules.

import { AppError } from '@/lib/core/errors/errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { fixedClock, NodeClock, type Offset } from './node-clock';
import type { Period } from './types';

/** Zones change their offset on a quarter of an hour. */
const STEP_SECONDS = 900;
/** For queries that started long before the period, or finished after it. */
const MARGIN_SECONDS = 3 * 3600;
const ASK_MS = 10_000;

export interface HostClock {
  clock: NodeClock;
  /** How far the host's clock is ahead of Deck's. */
  aheadMs: number;
  /** How far the local time is ahead of Deck's clock now. */
  localAheadMs: number;
}

const zoneMs = (zone = ''): number =>
  Number(`${zone[0]}1`) * (Number(zone.slice(1, 3)) * 60 + Number(zone.slice(3))) * 60_000;

/** `zone` is a command that sets TZ as the node has it. Throws SSH errors and WORKLOAD-ZONE. */
export async function hostClock(
  conn: Pick<HostConnection, 'address' | 'exec'>,
  zone: string,
  span: Period,
  signal: AbortSignal,
): Promise<HostClock> {
  const step = (ms: number, margin: number) => Math.floor((ms / 1000 + margin) / STEP_SECONDS) * STEP_SECONDS;
  const sent = Date.now();
  // The host's clock may be days off.
  const command = `date +now\\ %s.%N; ${zone}
date +zone\\ %z
date +@%s | date -f - '+parsed %z'
off=$((($(date +%s) - ${Math.round(sent / 1000)}) / ${STEP_SECONDS} * ${STEP_SECONDS}))
seq -f @%.0f $((${step(span.from, -MARGIN_SECONDS)} + off)) ${STEP_SECONDS} $((${step(span.to, MARGIN_SECONDS)} + off)) | date -f - '+%s %z' | uniq -f 1`;
  const { stdout } = await conn.exec(command, { timeoutMs: ASK_MS, signal, label: 'read the time zone' });
  const received = Date.now();
  const now = Number.parseFloat(/^now (.+)$/m.exec(stdout)?.[1] ?? '') * 1000;
  // Only what the round trip cannot explain is an error of the clock.
  const aheadMs = Math.round(now - Math.min(Math.max(now, sent), received));
  const [first, ...later] = [...stdout.matchAll(/^(\d+) ([+-]\d{4})$/gm)].map(
    ([, at, offset]): Offset => ({
      at: Number(at) * 1000 - aheadMs,
      aheadMs: aheadMs + zoneMs(offset),
    }),
  );
  const present = /^zone (.+)$/m.exec(stdout)?.[1];
  const localAheadMs = aheadMs + zoneMs(present);
  // Some versions of date cannot list times, or print them in UTC. The present offset then has to do.
  const hasRules = first && /^parsed (.+)$/m.exec(stdout)?.[1] === present;
  const clock = hasRules ? new NodeClock([first, ...later]) : fixedClock(localAheadMs);
  if (!Number.isNaN(localAheadMs)) return { clock, aheadMs, localAheadMs };
  throw new AppError('WORKLOAD-ZONE', {
    en: `Deck cannot read the time zone of ${conn.address}.`,
    zh: `Deck 无法读取 ${conn.address} 的时区。`,
    remedy: { en: 'Install GNU coreutils on that host.', zh: '请在该主机上安装 GNU coreutils。' },
  });
}
