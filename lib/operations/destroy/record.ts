// Moves a cluster's record between the states of its destruction.
import 'server-only';
import { z } from 'zod';
import { inventoryChanged } from '@/lib/cluster/records/changes';
import { type Destroyed, destroyedOf, strandedOf } from '@/lib/cluster/records/destroyed';
import { resolveInstallations } from '@/lib/cluster/records/layout';
import {
  hostsOf,
  layoutInclude,
  type ResolvedCluster,
  rowsOf,
  storeInstallations,
} from '@/lib/cluster/records/resolve-cluster';
import { refusalOf } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Prisma } from '@/lib/platform/db/generated/client';
import type { Action } from '@/lib/runs/action';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStep, MINUTE, stage } from '@/lib/runs/steps';
import { json } from '@/lib/runs/store';
import { keyOf as scheduleKey } from '../metadata-backup/settings';
import { takenFindings } from './taken';

export async function destroyedRecord(id: string): Promise<Destroyed | undefined> {
  return destroyedOf(await db().cluster.findUniqueOrThrow({ where: { id }, select: { progress: true } }));
}

export async function strandedRecord(id: string): Promise<Destroyed | undefined> {
  return strandedOf(await db().cluster.findUniqueOrThrow({ where: { id }, select: { progress: true } }));
}

/** Returns a cluster with the nodes that it had before it was destroyed. */
export function formerCluster(cluster: ResolvedCluster, was: Destroyed | undefined): ResolvedCluster {
  if (!was) return cluster;
  const spec = { ...cluster.spec, nodes: was.nodes, hosts: was.hosts };
  const installations = resolveInstallations(was.installations, spec, was.members);
  return { ...cluster, spec, hosts: was.members, installations };
}

type Row = Prisma.ClusterGetPayload<{ include: typeof layoutInclude }>;
type Next = Prisma.ClusterUncheckedUpdateInput & { destroyed: Destroyed | undefined; stranded?: Destroyed };
type Change = (was: Destroyed, row: Row, tx: Tx) => Promise<Next>;

function snapshot(row: Row): Destroyed {
  const { nodes, hosts } = ClusterSpec.parse(row.spec);
  const layout = { nodes, hosts, members: hostsOf(row), installations: rowsOf(row) };
  const deployedAt = row.deployedAt?.toISOString() ?? null;
  const { roots = [], services = {} } = strandedOf(row) ?? {};
  return { ...layout, state: 'partial', name: row.name, deployedAt, roots, services };
}

const update = (id: string, change: Change): Promise<void> =>
  db().$transaction(async (tx) => {
    const row = await tx.cluster.findUniqueOrThrow({ where: { id }, include: layoutInclude });
    const { destroyed, stranded, ...data } = await change(destroyedOf(row) ?? snapshot(row), row, tx);
    const progress = json({ ...(row.progress as object), destroyed, stranded });
    await tx.cluster.update({ where: { id }, data: { ...data, progress, revision: { increment: 1 } } });
  });

/** Replaces the directories of one host that hold files set aside. */
export const changeRoots = (
  clusterId: string,
  host: { hostId: string; address: string },
  next: (roots: string[]) => string[],
): Promise<void> =>
  update(clusterId, async (was) => {
    const here = was.roots.filter(({ hostId }) => hostId === host.hostId);
    const roots = [...new Set(next(here.map(({ root }) => root)))].map((root) => ({ ...host, root }));
    const state = was.state === 'deleted' && roots.length > 0 ? 'aside' : was.state;
    return {
      destroyed: { ...was, state, roots: [...was.roots.filter((each) => !here.includes(each)), ...roots] },
    };
  });

export const noteDeleting = (clusterId: string): Promise<void> =>
  update(clusterId, async (was) => ({ destroyed: { ...was, isFinal: true } }));

export const destroyedName = (name: string, id: string): string =>
  `${name.slice(0, 42)}-destroyed-${id.slice(-6)}`;

const Args = z.object({
  change: z.enum(['begin', 'release', 'reclaim', 'revive', 'close']),
  /** For `revive`: the directories that the run does not put back. */
  roots: z.array(z.object({ hostId: z.string(), address: z.string(), root: z.string() })).optional(),
  services: z.record(z.string(), z.object({ user: z.string(), enabled: z.boolean() })).optional(),
});
type Args = z.infer<typeof Args>;

const changes: Record<Args['change'], Change> = {
  begin: async (was) => ({ destroyed: was, deployedAt: null }),
  // Without installations, nothing can reach a later cluster in the same place through this record.
  async release(was, { id: clusterId, spec }, tx) {
    await tx.installation.deleteMany({ where: { clusterId } });
    await tx.clusterHost.deleteMany({ where: { clusterId } });
    return {
      destroyed: { ...was, state: 'aside', isAbandoned: undefined },
      name: destroyedName(was.name, clusterId),
      spec: json({ ...(spec as object), nodes: [], hosts: [] }),
    };
  },
  async reclaim(was, { id: clusterId, spec: settings }, tx) {
    if (was.state === 'partial') return { destroyed: was };
    const spec = { ...ClusterSpec.parse(settings), nodes: was.nodes, hosts: was.hosts };
    const taken = await takenFindings(clusterId, spec, was, tx);
    if (taken.length > 0) throw refusalOf(taken);
    const data = was.members.map(({ id: hostId }, position) => ({ clusterId, hostId, position }));
    await tx.clusterHost.createMany({ data });
    await storeInstallations(tx, clusterId, was.installations);
    return { destroyed: { ...was, state: 'partial' }, spec: json(spec) };
  },
  async revive(was, _row, tx) {
    const { name, deployedAt, roots } = was;
    const units = Object.entries(was.services).filter(([key]) =>
      roots.some(({ hostId }) => key.startsWith(`${hostId} `)),
    );
    const stranded: Destroyed = { ...was, state: 'aside', services: Object.fromEntries(units) };
    const isFree = (await tx.cluster.count({ where: { name } })) === 0;
    return {
      destroyed: undefined,
      deployedAt,
      ...(isFree && { name }),
      ...(roots.length > 0 && { stranded }),
    };
  },
  // The change policy stays, because a skipped host may return with files.
  async close(was, { id: clusterId }, tx) {
    if (!was.isFinal && (was.roots.length > 0 || was.deployedAt))
      return { destroyed: { ...was, isAbandoned: true } };
    const where = { clusterId };
    await tx.backupPolicy.deleteMany({ where });
    await tx.upgrade.deleteMany({ where });
    await tx.setting.deleteMany({ where: { key: scheduleKey(clusterId) } });
    return { destroyed: { ...was, state: 'deleted', isFinal: true }, packageId: null, licenceId: null };
  },
};

const titles: Record<Args['change'], Text> = {
  begin: { en: 'End monitoring and schedules', zh: '停止监控和定时任务' },
  release: { en: 'Release the name, ports and directories', zh: '释放名称、端口和目录' },
  reclaim: { en: 'Reserve the ports and directories', zh: '重新占用端口和目录' },
  revive: { en: 'Resume monitoring and schedules', zh: '恢复监控和定时任务' },
  close: { en: 'Record the deletion', zh: '记录删除结果' },
};

export const recordDestroy: Action<Args> = {
  name: 'record-destroy',
  impact: 'disruptive',
  args: Args,
  effects: ({ change }) => ({ commits: change === 'begin' }),
  describe: ({ change }) => ({ commands: [`# in Deck: ${titles[change].en.toLowerCase()}`] }),
  async apply({ clusterId }, { change, services, roots }) {
    await update(clusterId, (was, row, tx) =>
      changes[change](
        { ...was, ...(roots && { roots }), services: { ...services, ...was.services } },
        row,
        tx,
      ),
    );
    await inventoryChanged();
  },
};

export function recordStage(args: Args): PlanStage {
  const key = `record-${args.change}`;
  const title = titles[args.change];
  return stage(key, title, [{ ...clusterStep(recordDestroy, title, args, MINUTE), key }], 1);
}
