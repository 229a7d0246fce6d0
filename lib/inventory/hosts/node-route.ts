import 'server-only';
import { toAppError } from '@/lib/core/errors/errors';
import type { Host } from '@/lib/platform/db/generated/client';
import { openThrough } from '@/lib/protocols/ssh/dial';
import { openSocket } from '@/lib/protocols/ssh/open-socket';
import { forNodes, isThroughSsh } from './node-address';
import type { HostRoute } from './schemas';
import { targetFor } from './target';

const CONNECT_MS = 3000;

type Routed = Pick<Host, 'id' | 'address' | 'nodeAddress' | 'nodePorts'>;

/** Connects to a node's port by the host's route. Returns why that fails, or undefined if it works. */
export async function nodePortProblem(host: Routed, port: number): Promise<string | undefined> {
  const options = { timeoutMs: CONNECT_MS };
  const node = { address: forNodes(host).address, port };
  const direct = host.nodePorts === 'ssh-address' ? { address: host.address, port } : node;
  try {
    const stream = isThroughSsh(host)
      ? await openThrough(await targetFor(host.id), node, options)
      : await openSocket(direct, options);
    stream.destroy();
    return undefined;
  } catch (error) {
    const { detail, code } = toAppError(error);
    return detail.seen ?? code;
  }
}

/** Returns the first route by which Deck reaches one of these ports: the host's current one, else direct ones before a tunnel. */
export async function workingRoute(
  host: Routed,
  ports: number[],
): Promise<HostRoute['nodePorts'] | undefined> {
  for (const nodePorts of new Set([
    host.nodePorts,
    'direct',
    'ssh-address',
    'ssh',
  ] as HostRoute['nodePorts'][])) {
    const problems = await Promise.all(ports.map((port) => nodePortProblem({ ...host, nodePorts }, port)));
    if (problems.includes(undefined)) return nodePorts;
  }
  return undefined;
}
