// Changes in place on the sandbox's hosts.
import { expect } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { holdsData } from '@/lib/core/topology/roles';
import { nodes } from '@/lib/operations/scaling/operation';
import type { SetupInput } from '@/lib/operations/scaling/schemas';
import { askNode } from './data';
import { ended } from './runs/plans';
import { addresses } from './sandbox';
import { onHost } from './ssh/sandbox';
import { admin, beginAccepting } from './world';

/** Gives a host a second address, which survives its reboots, and returns it. */
export async function secondAddress(index: number): Promise<string> {
  const address = (addresses[index] ?? '').replace(/\d+$/, (last) => `1${last}`);
  await onHost(index, `ip addr replace ${address}/32 dev eth0`);
  return address;
}

export const dropAddress = (index: number, address: string): Promise<string> =>
  onHost(index, `ip addr del ${address}/32 dev eth0 2>/dev/null; true`);

/** Returns the request that gives nodes these ports, by alias. */
export async function sitesInput(
  clusterId: string,
  ports: Record<string, number>,
  more: Partial<SetupInput> = {},
): Promise<SetupInput> {
  const { spec } = await resolveCluster(clusterId);
  const add = spec.nodes.flatMap((node) =>
    node.alias in ports ? [{ ...node, port: ports[node.alias] }] : [],
  );
  return nodes.input.parse({ clusterId, add, remove: Object.keys(ports), ...more });
}

export const runSites = async (...request: Parameters<typeof sitesInput>): ReturnType<typeof ended> =>
  ended(await beginAccepting(nodes, await sitesInput(...request), admin));

/** Expects a run that succeeds without a warning. */
export async function changeSites(...request: Parameters<typeof sitesInput>): Promise<void> {
  const { status, error } = await runSites(...request);
  expect({ status, error }).toEqual({ status: 'succeeded', error: undefined });
}

const TABLE = 'loadTable("dfs://kept", "t")';

/** Runs a script on each node with data, at the site that Deck has recorded. */
async function onDataNodes(
  clusterId: string,
  script: string,
  count?: number,
  without?: string,
): Promise<unknown[]> {
  const { spec } = await resolveCluster(clusterId);
  const all = spec.nodes.filter((node) => holdsData(node) && node.host !== without).slice(0, count);
  return Promise.all(all.map(({ host, port }) => askNode(host, port, script)));
}

/** Writes twelve rows, whose values add up to 78. */
export async function writeRows(clusterId: string): Promise<void> {
  const create = 'database("dfs://kept", VALUE, 1..12).createPartitionedTable(t, "t", "k")';
  const script = `t = table(1..12 as k, 1..12 as v)\nif (!existsDatabase("dfs://kept")) { ${create} }\n${TABLE}.append!(t)`;
  await onDataNodes(clusterId, script, 1);
}

/** Waits until every node with data returns the rows of this many writes, except those at the address `without`. */
export async function expectRows(clusterId: string, writes = 1, without?: string): Promise<void> {
  const sums = async (): Promise<unknown[]> => [
    ...new Set(await onDataNodes(clusterId, `exec sum(v) from ${TABLE}`, undefined, without)),
  ];
  await expect.poll(sums, { timeout: 180_000, interval: 500 }).toEqual([78 * writes]);
}
