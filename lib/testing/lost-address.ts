// Unannounced renumbering of a Raft cluster's hosts, and runs during which Deck keeps stopping.
import { beforeAll } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { nodes } from '@/lib/operations/scaling/operation';
import { returnOf } from '@/lib/operations/scaling/return-record';
import type { SetupInput } from '@/lib/operations/scaling/schemas';
import { services } from '@/lib/operations/services/operation';
import type { Action } from '@/lib/runs/action';
import { startEngine } from '@/lib/runs/boot';
import { registerAction } from '@/lib/runs/registry';
import { stopEngine } from '@/lib/runs/shutdown';
import { resumeAccepting } from './case';
import { succeed } from './container-cluster';
import { ended, untilStopped } from './runs/plans';
import { addresses, everywhere, sandboxSpec } from './sandbox';
import { changeSites, dropAddress, secondAddress, sitesInput, writeRows } from './sites';
import { onHost } from './ssh/sandbox';
import { admin, beginAccepting, deployCluster, withNodesWorld } from './world';

type Move = NonNullable<SetupInput['addresses']>[number];

const spare = (index: number, first: number): string =>
  (addresses[index] ?? '').replace(/\d+$/, String(first + index));

/** Deploys a Raft cluster with rows, whose nodes use second addresses. The tests keep the hosts' first ones. */
export function withRenumberableCluster(): { id: string } {
  const cluster = { id: '' };
  withNodesWorld(async () => {
    await everywhere(
      'systemctl stop "ddb*"; cd /etc/systemd/system && rm -rf ddb* *.wants/ddb*; systemctl daemon-reload',
    );
    for (const at of addresses.keys())
      for (const address of [await secondAddress(at), spare(at, 200)]) await dropAddress(at, address);
  });
  beforeAll(async () => {
    const spec = sandboxSpec({ dataNodes: 3 });
    spec.hosts = spec.hosts.map((host) => ({ ...host, publicName: host.address }));
    cluster.id = await deployCluster('raft', '/opt/dolphindb', spec);
    await succeed(services('install'), { clusterId: cluster.id });
    const moves = spec.hosts.map(async (host, at) => ({
      host: host.address,
      address: await secondAddress(at),
    }));
    await changeSites(cluster.id, {}, { addresses: await Promise.all(moves) });
    await writeRows(cluster.id);
  }, 600_000);
  return cluster;
}

/** Takes the address of a host's nodes away, and gives the host another. */
export async function renumber(clusterId: string, index: number): Promise<Move> {
  const host = (await resolveCluster(clusterId)).hosts[index].address;
  const address = host === spare(index, 200) ? await secondAddress(index) : spare(index, 200);
  await onHost(index, `ip addr replace ${address}/32 dev eth0`);
  await dropAddress(index, host);
  return { host, address };
}

/**
 * Changes addresses, and stops Deck whenever one of these actions has done its work but not yet said so: once on
 * the way there, and once in each phase of a return. `meanwhile` runs before each resume.
 */
export async function changeInterrupted(
  clusterId: string,
  moves: Move[],
  actions: Action<unknown>[],
  meanwhile?: (point: string) => Promise<unknown>,
): Promise<Awaited<ReturnType<typeof ended>> & { points: string[] }> {
  const points: string[] = [];
  let reached = Promise.withResolvers<string>();
  for (const action of actions)
    registerAction({
      ...action,
      async apply(ctx, args) {
        await action.apply(ctx, args);
        const point = `${(await returnOf(ctx.runId))?.phase ?? 'forward'} ${action.name}`;
        if (points.includes(point)) return;
        points.push(point);
        reached.resolve(point);
        await untilStopped(ctx.signal);
      },
    });
  try {
    const runId = await beginAccepting(nodes, await sitesInput(clusterId, {}, { addresses: moves }), admin);
    for (;;) {
      const next = await Promise.race([reached.promise, ended(runId)]);
      if (typeof next !== 'string') return { ...next, points };
      await stopEngine();
      reached = Promise.withResolvers();
      await startEngine();
      await meanwhile?.(next);
      await resumeAccepting(runId, admin);
    }
  } finally {
    for (const action of actions) registerAction(action);
  }
}
