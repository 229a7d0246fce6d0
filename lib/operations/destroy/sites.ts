// Where Deck's records say that a cluster has, or once had, files.
import 'server-only';
import { nodesIn } from '@/lib/cluster/records/layout';
import { installedAt, type NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import { appliedDocuments } from '@/lib/cluster/revisions/store';
import { Move } from '@/lib/cluster/storage/move';
import { type Site, writtenOf } from '@/lib/cluster/storage/own-names';
import { groupBy } from '@/lib/core/group-by';
import { removedNodesOf } from '@/lib/operations/scaling/removed-nodes';
import { db } from '@/lib/platform/db/client';
import { oldestFirst } from '@/lib/runs/order';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { storedPlan } from '@/lib/runs/stored-plan';
import { isSameNode, nodesThat } from '@/lib/safety/next-start/affected-nodes';
import { attemptsOf, distinct, type HostSites, sitesOfAttempts } from '../deploy/attempts/record';
import { configuredPaths } from '../metadata-backup/paths';

/** For a cluster that is or was deployed. `isLive`: it still is, so its config files can be read. */
export async function sitesOf(cluster: ResolvedCluster, isLive: boolean): Promise<HostSites[]> {
  const runs = await db().run.findMany({
    where: { clusterId: cluster.id, kind: { in: ['setup', 'install-plugin', 'move-directory'] } },
    select: { plan: true, steps: { where: { attempt: { gt: 0 } }, select: { key: true } } },
    orderBy: oldestFirst,
  });
  const attempts = await attemptsOf(cluster.id);
  const tried = [
    ...attempts.current.flatMap((attempt) => attempt.tried),
    ...runs.flatMap((run) =>
      planSteps(storedPlan(run)).filter(({ key }) => run.steps.some((step) => step.key === key)),
    ),
  ];
  const started = tried.flatMap((step) => nodesThat(step, 'starts'));
  // An edited draft and a cancelled node change leave installations that only their plans name.
  const installed = tried.flatMap(({ action, args }) =>
    action === 'check-host' ? (args.nodes as NodeArgs[]) : [],
  );
  const members = cluster.installations.flatMap(nodesIn);
  const nodes = [...members, ...(await removedNodesOf(cluster.id)), ...started, ...installed].filter(
    (node, at, all) => all.findIndex((other) => isSameNode(node, other)) === at,
  );
  const read = isLive ? await configuredPaths(cluster.id).catch(() => undefined) : undefined;
  // Only now, because reading the files can record the first revision.
  const history = await appliedDocuments(cluster.id);
  const current = read?.documents ?? history.at(-1) ?? documentsOfSpec(cluster.spec);
  const written = (node: NodeArgs): Site['written'] => {
    const isMember = members.includes(node);
    // What is in the directories of a node that never started is not its own.
    if (!isMember && !started.some((each) => isSameNode(each, node))) return [];
    const site = `${node.address}:${node.port}:${node.alias}`;
    const last = isMember ? current : history.findLast((all) => all.some(({ text }) => text.includes(site)));
    const former = history.flatMap((documents) => writtenOf(node, documents));
    return [...writtenOf(node, last ?? []), ...former.map((each) => ({ ...each, former: true }))];
  };
  const plugins = ({ hostId, dir }: NodeArgs): Site['written'] =>
    tried
      .flatMap((step) => (step.hostId === hostId ? effectsOf(step).installs : []))
      .flatMap(({ path }) => (path.startsWith(`${dir}/`) ? { name: 'installed', path } : []));
  const moved = (node: NodeArgs): Site['written'] =>
    tried
      .flatMap(({ action, args }) =>
        ['copy-directory', 'move-directory'].includes(action) ? Move.parse(args) : [],
      )
      .filter((move) => isSameNode(move.node, node))
      .flatMap(({ parameter: name, pieces }) =>
        pieces.flatMap(({ from, to }) => [
          { name, path: from, former: true, movedTo: to },
          { name, path: to, former: true },
        ]),
      );
  const hosts = [...groupBy(nodes, ({ hostId }) => hostId)].map(([hostId, here]) => ({
    hostId,
    address: here[0]?.address ?? '',
    sites: [...groupBy(here, ({ dir }) => dir).values()].flatMap((same) =>
      same.slice(0, 1).map((first) => ({
        ...installedAt(first),
        nodes: same,
        written: distinct([...same.flatMap(written), ...same.flatMap(moved), ...plugins(first)]),
      })),
    ),
  }));
  // A host that a corrected deployment could not reach may be back.
  const dropped = sitesOfAttempts(attempts.earlier).filter(
    ({ hostId }) => !hosts.some((each) => each.hostId === hostId),
  );
  return [...hosts, ...dropped];
}
