// The hosts' clocks are Deck's only check on its own.
import 'server-only';
import pMap from 'p-map';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { hostsAheadBy } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import { withHost } from './check-hosts';
import { forNodes } from './node-address';
import { type ClockSample, readClock } from './probe/clock';

const AT_ONCE = 4;
const EXEC_MS = 10_000;
/** A measurement expires after three missed rounds. */
const KEPT_MS = 35 * 60_000;
const JUMP_MS = 60_000;
/** Before a deletion, Deck asks no more hosts once this many have answered, or this time is up. */
const ENOUGH = { hosts: 3, ms: 30_000 };
/** History must not fill Deck's disk because no host can be reached. */
const UNKNOWN_MS = 24 * 3_600_000;

interface Reading extends ClockSample {
  at: number;
  /** `origin()` at that time. */
  origin: number;
  /** A later attempt failed. */
  isLost?: boolean;
}

interface ClockHost {
  id: string;
  address: string;
}

/** Changes only when Deck's clock is set, or its machine was suspended. */
const origin = (): number => Date.now() - performance.now();

/** By address. */
const readings = () => singleton('host-clocks', () => new Map<string, Reading>());

/** Tests replace `read`, because their hosts cannot have a time of their own. */
export const clockSource = (): { read(hostId: string): Promise<ClockSample | undefined> } =>
  singleton('host-clock-source', () => ({
    read: (hostId: string) => withHost(hostId, (conn) => readClock(conn, { timeoutMs: EXEC_MS })),
  }));

const predatesJump = (reading: Reading): boolean => Math.abs(origin() - reading.origin) > JUMP_MS;

/** Returns a function that tells whether Deck's clock has jumped since its last call. */
export function watchForJumps(): () => boolean {
  let last = origin();
  return () => {
    const before = last;
    last = origin();
    return Math.abs(last - before) > JUMP_MS;
  };
}

/** Returns the last clock measurements of these hosts. Omits hosts without a recent one. */
export function clocksOf(addresses: string[], now: number): Record<string, ClockSample> {
  return Object.fromEntries(
    addresses.flatMap((address) => {
      const clock = readings().get(address);
      if (!clock || clock.isLost || Math.abs(now - clock.at) > KEPT_MS || predatesJump(clock)) return [];
      return [[address, { offsetMs: clock.offsetMs, uncertaintyMs: clock.uncertaintyMs }]];
    }),
  );
}

export function clocksReadAt(address: string): number | undefined {
  const clock = readings().get(address);
  return clock && !clock.isLost && !predatesJump(clock) ? clock.at : undefined;
}

/** Returns whether the host reported its time. */
async function measure({ id, address }: ClockHost): Promise<boolean> {
  const before = origin();
  const clock = await clockSource().read(id).catch(noteFault);
  const last = readings().get(address);
  if (clock) readings().set(address, { ...clock, at: Date.now(), origin: before });
  else if (last) last.isLost = true;
  return Boolean(clock);
}

async function hostsOf(clusterIds: string[] | undefined): Promise<ClockHost[]> {
  const some = clusterIds ? { clusterId: { in: clusterIds } } : { cluster: { deployedAt: { not: null } } };
  const hosts = await db().host.findMany({
    where: { hostKey: { not: null }, clusters: { some } },
    select: { id: true, address: true, nodeAddress: true },
    orderBy: { id: 'asc' },
  });
  return hosts.map(forNodes);
}

/** Compares the clocks of these clusters' hosts with Deck's, a few at a time. Skips clocks that cannot be read. */
export async function sampleClocks(clusterIds: string[]): Promise<void> {
  await pMap(await hostsOf(clusterIds), measure, { concurrency: AT_ONCE });
}

/** Returns how far each host is ahead of Deck now. Only a recent agreement is believed without asking again. */
async function currentOffsets(hosts: ClockHost[]): Promise<number[]> {
  const addresses = hosts.map(({ address }) => address);
  const recent = () => Object.values(clocksOf(addresses, Date.now())).map(({ offsetMs }) => offsetMs);
  if (recent().length > 0 && hostsAheadBy(recent()) === undefined) return recent();
  const until = performance.now() + ENOUGH.ms;
  let answers = 0;
  const ask = async (host: ClockHost): Promise<void> => {
    if (answers < ENOUGH.hosts && performance.now() < until && (await measure(host))) answers += 1;
  };
  await pMap(hosts, ask, { concurrency: AT_ONCE });
  if (recent().length > 0) return recent();
  // No host answers, so their last known time is carried forward.
  return addresses
    .flatMap((address) => readings().get(address) ?? [])
    .map((reading) => reading.offsetMs + reading.origin - origin());
}

/** Returns the time on a cluster's hosts, or on all, if Deck's clock is over an hour from it. */
export async function differingHostTime(clusterId?: string): Promise<Date | undefined> {
  const aheadMs = hostsAheadBy(await currentOffsets(await hostsOf(clusterId ? [clusterId] : undefined)));
  return aheadMs === undefined ? undefined : new Date(Date.now() + aheadMs);
}

const differs: Text = {
  en: 'Deck deleted nothing, because its clock is over an hour from the hosts’ clocks. Synchronise Deck’s machine and the hosts with chrony or NTP.',
  zh: 'Deck 的时钟与主机相差超过一小时，因此未删除任何内容。请用 chrony 或 NTP 同步 Deck 所在机器和各主机的时钟。',
};
const unknown: Text = {
  en: 'Deck deleted nothing, because no host reported its time. Check the hosts on the Hosts page.',
  zh: '没有主机返回当前时间，因此 Deck 未删除任何内容。请在“主机”页检查各主机。',
};

/**
 * Returns why nothing may be deleted for its age: of one cluster, or of Deck's own data. Read the time that decides the
 * deletion right after this call.
 */
export async function clockHold(clusterId?: string): Promise<Text | undefined> {
  const hosts = await hostsOf(clusterId ? [clusterId] : undefined);
  if (hosts.length === 0) return undefined;
  const offsets = await currentOffsets(hosts);
  if (offsets.length === 0) return clusterId || performance.now() < UNKNOWN_MS ? unknown : undefined;
  return hostsAheadBy(offsets) === undefined ? undefined : differs;
}
