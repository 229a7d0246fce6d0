import 'server-only';
import pMap from 'p-map';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { readClock } from '@/lib/inventory/hosts/probe/clock';
import { db } from '@/lib/platform/db/client';
import type { Clock } from './types';

const atOnce = 4;
const execMs = 10_000;
/** A measurement expires after three missed rounds. */
const keptMs = 35 * 60_000;

interface Seen {
  /** By address. */
  clocks: Map<string, Clock & { at: number }>;
}
const seen = () => singleton('alert-clocks', (): Seen => ({ clocks: new Map() }));

/** Returns the last clock measurements of these hosts. Omits hosts without a recent one. */
export function clocksOf(addresses: string[], now: number): Record<string, Clock> {
  return Object.fromEntries(
    addresses.flatMap((address) => {
      const clock = seen().clocks.get(address);
      if (!clock || now - clock.at > keptMs) return [];
      return [[address, { offsetMs: clock.offsetMs, uncertaintyMs: clock.uncertaintyMs }]];
    }),
  );
}

export const clocksReadAt = (address: string): number | undefined => seen().clocks.get(address)?.at;

async function inspect({ id, address }: { id: string; address: string }): Promise<void> {
  const { clocks } = seen();
  try {
    const clock = await withHost(id, (conn) => readClock(conn, { timeoutMs: execMs }));
    if (clock) clocks.set(address, { ...clock, at: Date.now() });
  } catch (error) {
    noteFault(error);
    clocks.delete(address);
  }
}

/** Compares the clocks of these clusters' hosts with Deck's, a few at a time. Skips clocks that cannot be read. */
export async function sampleClocks(clusterIds: string[]): Promise<void> {
  const hosts = await db().host.findMany({
    where: { hostKey: { not: null }, clusters: { some: { clusterId: { in: clusterIds } } } },
    select: { id: true, address: true, nodeAddress: true },
  });
  await pMap(hosts.map(forNodes), inspect, { concurrency: atOnce });
}
