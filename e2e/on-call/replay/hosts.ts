// Answers from the world what Deck would learn over SSH, or by scanning replicas. Deck decides when to ask.
import { vi } from 'vitest';
import * as peers from '@/lib/cluster/observe/peers';
import { nodesIn } from '@/lib/cluster/records/layout';
import * as nodeData from '@/lib/cluster/records/node-data';
import { monitoredCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { sightWatches } from '@/lib/health/probes/hosts/sight';
import { noteReadiness } from '@/lib/health/probes/node-readiness';
import * as readiness from '@/lib/health/probes/readiness';
import { restartWatches } from '@/lib/health/probes/restarts';
import { hostProblems } from '@/lib/health/probes/start-problems';
import * as connections from '@/lib/inventory/hosts/connections';
import * as target from '@/lib/inventory/hosts/target';
import * as outages from '@/lib/monitoring/outages/outages';
import type { ProbeOutcome } from '@/lib/monitoring/probes/results';
import * as processes from '@/lib/monitoring/status/process-facts';
import * as replicas from '@/lib/operations/replicas/health/check';
import type { ReplicaReport } from '@/lib/operations/replicas/health/types';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import type { Outlook } from '@/lib/safety/next-start/outlook';
import { pause, type World } from './world';

const SILENCE = { en: 'There was no response.', zh: '没有响应。' };
const PROCESS = { up: 'running', starting: 'running', frozen: 'frozen', dead: 'none' } as const;

/** A host's id is its address. */
async function signIn(world: World, host: string, limitS: number): Promise<void> {
  const isOff = world.off.has(host);
  await pause(isOff ? limitS : 0.2);
  if (isOff) throw new AppError('SSH-TIMEOUT', SILENCE);
}

function sightOf(world: World, host: string): string {
  const at = world.bootedAt.get(host) ?? 0;
  return `BOOTED ${Math.round((Date.now() - at) / 1000)} ${at}`;
}

async function probeReadiness(world: World, clusterId: string): Promise<ProbeOutcome> {
  const at = Date.now();
  const off = [...world.off];
  const cluster = await monitoredCluster(clusterId);
  const sights = await sightWatches(cluster);
  const restarts = await restartWatches(cluster);
  const reached = cluster.installations.flatMap(nodesIn).filter(({ address }) => !off.includes(address));
  const outlooks = reached.map((node): Outlook => {
    const { state, isReadOnly } = world.at(node.address, node.port);
    const unwritable: Outlook['unwritable'] = isReadOnly ? [{ fault: 'unwritable', subject: '/data' }] : [];
    return {
      node,
      isRunning: state !== 'dead',
      hazards: [],
      unwritable,
      cannotStore: isReadOnly,
      command: '',
    };
  });
  await pause(off.length > 0 ? 15 : 3);
  for (const watch of [...sights, ...restarts]) {
    const output = sights.includes(watch) ? sightOf(world, watch.hostId) : `${Math.round(Date.now() / 1000)}`;
    await (off.includes(watch.hostId) ? watch.unanswered?.() : watch.read?.(output));
  }
  noteReadiness(
    clusterId,
    outlooks,
    outlooks.map(() => ''),
    at,
  );
  return { problems: hostProblems(outlooks), gaps: off.map((subject) => ({ subject, why: SILENCE })) };
}

async function checkReplicas(world: World, clusterId: string): Promise<ReplicaReport> {
  if (world.data.length === 1) throw new AppError('LAYOUT-UNSUPPORTED', SILENCE);
  await pause(1);
  const aliases = world.data.map(({ alias }) => alias);
  const holders = world.data.flatMap((node) => (world.isListed(node) ? [] : node.alias));
  const groups = aliases.map((other) => ({ holders: aliases.filter((alias) => alias !== other), chunks: 1 }));
  const stranded = groups.filter((group) => group.holders.every((alias) => holders.includes(alias)));
  const before = await replicas.lastReplicaReport(clusterId);
  const seen: ReplicaReport = {
    checkedAt: Date.now(),
    chunks: groups.length,
    offline: world.data.flatMap(({ state, alias }) => (state === 'up' ? [] : alias)),
    nodes: aliases.map((alias) => ({ alias })),
    groups,
    ...(holders.length > 0 && { stranded: { holders, chunks: stranded.length } }),
    counts: {},
    recovering: 0,
    problems: [],
    watched: [],
  };
  const report = world.isLed || !before ? seen : { ...before, failure: SILENCE };
  const data = { report: json(report), dueAt: new Date(Date.now() + 5 * 60_000) };
  await db().replicaCheck.upsert({ where: { clusterId }, create: { clusterId, ...data }, update: data });
  return report;
}

export function connectHosts(world: World): void {
  vi.spyOn(target, 'targetFor').mockImplementation(async (address) => ({ address }) as never);
  vi.spyOn(connections, 'hostPool').mockReturnValue({ takeBroken: () => [] } as never);
  vi.spyOn(connections, 'sharedConnection').mockImplementation(async (host) => {
    await signIn(world, host, 15);
    return { exec: async () => ({ stdout: sightOf(world, host) }), close() {} } as never;
  });
  vi.spyOn(processes, 'processesOn').mockImplementation(async ({ address }, nodes) => {
    await signIn(world, address, 4);
    const at = performance.now();
    return new Map(
      nodes.map(({ alias, port }) => {
        const { state, isSwapping } = world.at(address, port);
        return [alias, { state: isSwapping ? 'running' : PROCESS[state], at }];
      }),
    );
  });
  vi.spyOn(peers, 'askPeer').mockImplementation(async (host, nodes) => {
    const reached = nodes.map(
      ({ alias, address, port }) =>
        [alias, world.at(address, port).state !== 'dead' && !world.deaf.has(address)] as const,
    );
    await pause(world.off.size > 0 ? 3 : 0.2);
    return new Map(world.off.has(host) ? [] : reached);
  });
  vi.spyOn(nodeData, 'dataRecords').mockImplementation(async () =>
    world.nodes.map(({ alias, host, startedAt }) => {
      const ran = { process: `${startedAt}`, startedAt: Math.round(startedAt / 1000) };
      return { alias, hostId: host, directories: [], ran } as never;
    }),
  );
  vi.spyOn(outages, 'outagesOf').mockResolvedValue([]);
  vi.spyOn(readiness, 'probeReadiness').mockImplementation((id) => probeReadiness(world, id));
  vi.spyOn(replicas, 'checkReplicas').mockImplementation((id) => checkReplicas(world, id));
}
