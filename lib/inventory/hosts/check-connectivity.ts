import 'server-only';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { db } from '@/lib/platform/db/client';
import { connectHost } from '@/lib/protocols/ssh/connect';
import { forNodes } from './node-address';
import { checkConnectivity } from './probe/connectivity';
import { targetFor } from './target';

const connectMs = 15_000;
const allMs = 60_000;

export interface BetweenReport {
  findings: Finding[];
  /** The number of attempts, and how many succeeded. */
  tried: number;
  reached: number;
}

async function connectTo({ id, address }: { id: string; address: string }) {
  return { hostId: id, address, conn: await connectHost(await targetFor(id), { timeoutMs: connectMs }) };
}

/** Compares the hosts' clocks and verifies that each port is reachable from all other hosts. Throws SSH errors and HOST-TOO-FEW. */
export async function checkBetweenHosts(
  hostIds: string[],
  portsOf: (address: string) => number[],
): Promise<BetweenReport> {
  if (hostIds.length < 2) {
    throw new AppError('HOST-TOO-FEW', {
      en: 'Choose at least two hosts.',
      zh: '请至少选择两台主机。',
    });
  }
  const found = await db().host.findMany({ where: { id: { in: hostIds } } });
  const hosts = found.map(forNodes);
  const opening = hosts.map(connectTo);
  try {
    const connected = await Promise.all(opening);
    const ports = hosts.flatMap(({ address }) => portsOf(address).map((port) => ({ address, port })));
    const { findings, reaches } = await checkConnectivity(connected, ports, { timeoutMs: allMs });
    return { findings, tried: reaches.length, reached: reaches.filter((r) => r.result === 'ok').length };
  } finally {
    // Also close connections that open after another one has failed.
    for (const each of opening) each.then(({ conn }) => conn.close()).catch(() => {});
  }
}

/**
 * Verifies that a cluster's new and existing hosts can reach each other on every port. Connections between existing
 * hosts are not checked. A host that cannot be checked produces a warning.
 */
export async function checkJoining(
  { joining, known }: Record<'joining' | 'known', { id: string; address: string }[]>,
  portsOf: (address: string) => number[],
): Promise<Finding[]> {
  const fresh = new Set(joining.map(({ address }) => address));
  const hosts = [...joining, ...known];
  const asked = await Promise.all(
    hosts.map((host) => connectTo(host).catch((error) => notAsked(host.address, error))),
  );
  const open = asked.flatMap((each) => ('conn' in each ? [each] : []));
  const failed = asked.flatMap((each) => ('conn' in each ? [] : [each]));
  try {
    const ports = open.flatMap(({ address }) => portsOf(address).map((port) => ({ address, port })));
    const concerns = (from: string, to: string) => fresh.has(from) || fresh.has(to);
    const { findings } = await checkConnectivity(open, ports, { timeoutMs: allMs, concerns });
    return [...findings, ...failed];
  } finally {
    for (const { conn } of open) conn.close();
  }
}

function notAsked(address: string, error: unknown): Finding {
  const { code, text, detail } = toAppError(error);
  return finding.warning(code, {
    en: `Deck could not test connectivity between the new hosts and ${address}: ${text.en}`,
    zh: `无法测试新主机与 ${address} 之间是否互通：${text.zh}`,
    host: address,
    ...(detail.seen && { seen: detail.seen }),
  });
}
