import type { Finding } from '@/lib/core/findings/finding';
import { cancelled } from '@/lib/protocols/ssh/errors';
import type { ExecResult, HostConnection } from '@/lib/protocols/ssh/types';
import { type ClockSample, readClock } from './clock';
import { connectivityFindings, type Reach } from './connectivity-findings';
import { type Listener, startListener } from './listener';
import { connectTo, parseReached } from './reach-commands';
import { FIREWALLS } from './script';

export interface BetweenHost {
  hostId: string;
  address: string;
  conn: HostConnection;
}

export interface BetweenResult {
  /** How far each host's clock is ahead of Deck's, by address. */
  clocks: Record<string, ClockSample>;
  reaches: Reach[];
  /** Packet filters seen on hosts that could not be reached, by address. */
  firewalls: Record<string, string[]>;
  findings: Finding[];
}

export interface BetweenOptions {
  /** Total timeout; default 60 s. */
  timeoutMs?: number;
  signal?: AbortSignal;
  /** Returns whether one address must reach another. By default, every host must reach all others. */
  concerns?: (from: string, to: string) => boolean;
}

const CONNECT_SECONDS = 3;
const AT_ONCE = 10;

/** Compares the hosts' clocks and checks that every other host can reach each planned port. Free ports get a temporary listener. Leaves nothing on the hosts. Throws like `exec` if a host is lost. An untestable port is a result, not an error. */
export async function checkConnectivity(
  hosts: BetweenHost[],
  ports: { address: string; port: number }[],
  { timeoutMs = 60_000, signal, concerns = () => true }: BetweenOptions = {},
): Promise<BetweenResult> {
  const deadline = performance.now() + timeoutMs;
  const left = () => Math.max(1000, deadline - performance.now());
  const clocks = Object.fromEntries(
    await eachHost(
      hosts,
      async ({ address, conn }) =>
        [address, (await readClock(conn, { timeoutMs: left(), signal })) ?? unseen] as const,
    ),
  );
  const reaches = await testReaches(hosts, ports, left, { signal, concerns });
  const blocked = new Set(
    reaches.filter(({ result }) => result === 'refused' || result === 'filtered').map(({ to }) => to),
  );
  const firewalls = Object.fromEntries(
    await eachHost(
      hosts.filter(({ address }) => blocked.has(address)),
      async ({ address, conn }) => [address, await seeFirewalls(conn, left(), signal)] as const,
    ),
  );
  return { clocks, reaches, firewalls, findings: connectivityFindings(clocks, reaches, firewalls) };
}

async function testReaches(
  hosts: BetweenHost[],
  ports: { address: string; port: number }[],
  left: () => number,
  { signal, concerns }: Required<Pick<BetweenOptions, 'concerns'>> & Pick<BetweenOptions, 'signal'>,
): Promise<Reach[]> {
  const listeners = new Map<string, Listener>();
  try {
    await eachHost(hosts, async ({ address, conn }) => {
      const own = [...new Set(ports.filter((one) => one.address === address).map(({ port }) => port))];
      if (own.length > 0) listeners.set(address, await startListener(conn, own, left(), signal));
    });
    return (
      await eachHost(hosts, (host) => {
        const own = ports.filter(({ address }) => concerns(host.address, address));
        return reachFrom(host, own, listeners, left(), signal);
      })
    ).flat();
  } finally {
    await Promise.all([...listeners.values()].map((listener) => listener.stop()));
  }
}

async function reachFrom(
  { address, conn }: BetweenHost,
  ports: { address: string; port: number }[],
  listeners: Map<string, Listener>,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<Reach[]> {
  const others = ports.filter((one) => one.address !== address);
  const behind = (one: { address: string; port: number }) =>
    listeners.get(one.address)?.states.get(one.port) ?? 'unknown';
  // Without a listener, an attempt still shows whether the name resolves.
  const targets = [...new Set(others.map((one) => `${one.address}:${one.port}`))];
  const seconds = Math.max(1, Math.min(CONNECT_SECONDS, Math.floor(timeoutMs / 2000)));
  const output =
    targets.length > 0
      ? await conn.exec(connectTo(targets, seconds), {
          timeoutMs,
          signal,
          check: false,
          partial: true,
          label: 'reach other hosts',
        })
      : undefined;
  if (output?.cancelled) throw cancelled(address, 'reach other hosts');
  const reached = new Map(parseReached(output?.stdout ?? '').map((one) => [one.target, one]));
  return others.map((one) => {
    const seen = reached.get(`${one.address}:${one.port}`);
    const hasListener = !['denied', 'unknown'].includes(behind(one));
    const counts = seen && (hasListener || seen.result === 'ok' || seen.result === 'unresolved');
    return {
      from: address,
      to: one.address,
      port: one.port,
      behind: behind(one),
      result: counts ? seen.result : 'unknown',
      seen: counts
        ? seen.seen
        : hasListener
          ? whyUntested(output)
          : 'not tested: Deck could not listen on the port',
    };
  });
}

function whyUntested(output: ExecResult | undefined): string {
  if (output?.timedOut) return 'not tested: the test timed out';
  return `not tested: ${output?.stderr.trim().split('\n').at(-1) || 'no program for the test'}`;
}

/** The sample for a host that did not report its time. */
const unseen: ClockSample = { offsetMs: 0, uncertaintyMs: Number.MAX_SAFE_INTEGER };

async function seeFirewalls(
  conn: HostConnection,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<string[]> {
  const options = { timeoutMs, signal, check: false, partial: true, label: 'check firewalls' };
  const result = await conn
    .exec(FIREWALLS, { ...options, root: true })
    .catch(() => conn.exec(FIREWALLS, options));
  return [...new Set(result.stdout.split('\n').filter(Boolean))];
}

async function eachHost<T>(hosts: BetweenHost[], work: (host: BetweenHost) => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  for (let at = 0; at < hosts.length; at += AT_ONCE)
    results.push(...(await Promise.all(hosts.slice(at, at + AT_ONCE).map(work))));
  return results;
}
