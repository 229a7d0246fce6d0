import type { NodeArgs } from '@/lib/cluster/records/node';
import { isAppError } from '@/lib/core/errors/errors';
import { connectTo, parseReached } from '@/lib/inventory/hosts/probe/reach-commands';
import type { HostConnection } from '@/lib/protocols/ssh/types';

const CONNECT_SECONDS = 2;
/** Includes a slow name lookup. */
const COMMAND_MS = 20_000;

type Listener = Pick<NodeArgs, 'alias' | 'address' | 'port'>;
const targetOf = ({ address, port }: Listener): string => `${address}:${port}`;

/** Returns by alias whether a host can connect to each node's port. A node that it could not test has no entry. */
export async function reachedFrom(
  connecting: Promise<HostConnection>,
  nodes: Listener[],
  signal?: AbortSignal,
): Promise<Map<string, boolean>> {
  try {
    const options = { timeoutMs: COMMAND_MS, signal, label: 'connect to the other nodes' };
    const { stdout } = await (await connecting).exec(
      connectTo(nodes.map(targetOf), CONNECT_SECONDS),
      options,
    );
    const results = new Map(parseReached(stdout).map(({ target, result }) => [target, result]));
    return new Map(
      nodes.flatMap((node): [string, boolean][] => {
        const result = results.get(targetOf(node)) ?? 'unknown';
        return result === 'unknown' || result === 'unresolved' ? [] : [[node.alias, result === 'ok']];
      }),
    );
  } catch (error) {
    signal?.throwIfAborted();
    if (!isAppError(error)) throw error;
    return new Map();
  }
}
