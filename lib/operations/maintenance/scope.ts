// What entering and leaving both know about a host and its cluster.

import { z } from 'zod';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf, nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import { hostsInMaintenance, type Maintenance } from '@/lib/cluster/records/maintenance';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { operateFacts } from '@/lib/cluster/rollout/gather-facts';
import type { OperateFacts } from '@/lib/cluster/rollout/operate-facts';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { givenName } from '@/lib/core/names/host-label';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import type { PlanStage } from '@/lib/runs/plan';
import type { ReviewContext } from '@/lib/runs/review-context';
import { clusterStep, MINUTE, stage } from '@/lib/runs/steps';
import type { Case } from '../operation';
import { type RecordArgs, recordMaintenance } from './record';

export const HostInput = z.object({
  clusterId: z.string().max(64),
  host: z.string().min(1).max(255).describe('The host’s name, address or id.'),
});
export type HostInput = z.infer<typeof HostInput>;

export interface MaintenanceFacts extends OperateFacts {
  /** Empty if the cluster has no such host. */
  hostId: string;
  hostName?: string | undefined;
  inMaintenance: Maintenance[];
}

export async function gatherMaintenanceFacts(
  cluster: ResolvedCluster,
  host: string,
  operation: 'start' | 'stop',
  context: ReviewContext,
): Promise<MaintenanceFacts> {
  const { id, spec, hosts, installations } = cluster;
  const where = { clusters: { some: { clusterId: id } }, OR: [{ name: host }, { address: host }] };
  const named = await db().host.findMany({ where, select: { id: true }, orderBy: { name: 'asc' } });
  const found =
    hosts.find((each) => each.id === host || each.address === host) ??
    (named.length === 1 ? named[0] : undefined);
  const hostId = found?.id ?? '';
  const aliases = installations
    .filter((at) => at.hostId === hostId)
    .flatMap(nodesIn)
    .map(({ alias }) => alias);
  const controllers = controllersOf(cluster);
  const facts = await operateFacts({
    clusterId: id,
    spec,
    controllers,
    installations,
    operation,
    aliases,
    context,
    account: () => consoleAccount(id, controllers),
  });
  const row = await db().host.findUnique({ where: { id: hostId }, select: { name: true } });
  return { ...facts, hostId, hostName: row?.name, inMaintenance: await hostsInMaintenance(id) };
}

export interface Scope {
  installations: ResolvedInstallation[];
  nodes: NodeArgs[];
  /** The host has all of the cluster's nodes. */
  isWhole: boolean;
  own: Maintenance | undefined;
  others: Maintenance[];
  /** The host's controllers. */
  here: NodeArgs[];
  /** The controllers that respond on other hosts. */
  elsewhere: NodeArgs[];
  total: number;
}

export function scopeOf({ cluster, facts }: { cluster: ResolvedCluster; facts: MaintenanceFacts }): Scope {
  const isHere = ({ hostId }: { hostId: string }): boolean => hostId === facts.hostId;
  const installations = cluster.installations.filter(isHere);
  const controllers = controllersOf(cluster);
  const nodes = installations.flatMap(nodesIn);
  return {
    installations,
    nodes,
    isWhole: nodes.length === cluster.spec.nodes.length,
    own: facts.inMaintenance.find(isHere),
    others: facts.inMaintenance.filter((each) => !isHere(each)),
    here: controllers.filter(isHere),
    elsewhere: controllers.filter((each) => !isHere(each) && facts.controllersUp.includes(each.alias)),
    total: controllers.length,
  };
}

export type Direction = 'enter' | 'leave';

export function maintenanceTitle(direction: Direction, it: Case<HostInput, MaintenanceFacts>): Text {
  const host = givenName({
    address: scopeOf(it).nodes[0]?.address ?? it.input.host,
    name: it.facts.hostName,
  });
  const cluster = it.cluster.name;
  return direction === 'enter'
    ? { en: `Enter maintenance on ${host} (${cluster})`, zh: `${host} 进入维护（${cluster}）` }
    : { en: `Leave maintenance on ${host} (${cluster})`, zh: `${host} 退出维护（${cluster}）` };
}

export const noSuchHost = (host: string): Finding =>
  finding.error('MAINTENANCE-HOST-GONE', {
    en: `The cluster has no nodes on ${host}.`,
    zh: `集群在 ${host} 上没有节点。`,
    remedy: { en: 'Give the name of one of the cluster’s hosts.', zh: '请指定该集群某台主机的名称。' },
  });

export function recordStage(args: RecordArgs, title: Text): PlanStage {
  const key = `maintenance-${args.phase}`;
  return stage(key, title, [{ ...clusterStep(recordMaintenance, title, args, MINUTE), key }], 1);
}
