import 'server-only';
import { posix } from 'node:path';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import { dataRecords } from '@/lib/cluster/records/node-data';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { configView } from '@/lib/cluster/revisions/view';
import { holderOf } from '@/lib/cluster/storage/links';
import { closeAfter } from '@/lib/core/async/closing';
import { shell } from '@/lib/core/commands/quote';
import { AppError, findingOf, isAppError } from '@/lib/core/errors/errors';
import { isLaunched } from '@/lib/core/topology/roles';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { targetFor } from '@/lib/inventory/hosts/target';
import { type PlannedPackage, plannedPackage } from '@/lib/inventory/packages/to-plan-package';
import type { PreparedHost } from '@/lib/operations/deploy/options/stages';
import { storedOptions } from '@/lib/operations/deploy/options/store';
import { surveyHosts } from '@/lib/operations/deploy/options/survey';
import { linksFor } from '@/lib/operations/disks/restore-links';
import type { Placement } from '@/lib/operations/plugins/plan';
import { backupDirectoriesOf } from '@/lib/operations/shared/backup-directories';
import { db } from '@/lib/platform/db/client';
import { connectHost } from '@/lib/protocols/ssh/connect';
import type { HostContext } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import { knownLinks } from '@/lib/safety/next-start/known-links';
import { repairLinks } from '../container-repair/links';
import { strandedOn } from '../destroy/stranded';
import { idleDisks, unmountedFindings } from './disks';
import { installedUploads } from './history';
import { relaunchOf } from './launchers';
import { filesFromPeers, peersOf, versionFindings } from './peers';
import { noPackage, reinstallFindings } from './reinstall-findings';
import { formerIds, installationRemains, nodeRemains } from './remains';
import type { Reinstall } from './types';

export type { Reinstall };

/** Finds one of a cluster's hosts by its id, name or address. */
export async function findHost(
  { hosts }: ResolvedCluster,
  host: string,
): Promise<ResolvedCluster['hosts'][number] | undefined> {
  const named = await db().host.findMany({
    where: { OR: [{ id: host }, { name: host }, { address: host }] },
  });
  return (
    hosts.find(({ address }) => address === host) ??
    hosts.find(({ id }) => named.some((row) => row.id === id))
  );
}

/** Like `findHost`, but throws NOT-FOUND. */
export async function requireHost(
  cluster: ResolvedCluster,
  host: string,
): Promise<ResolvedCluster['hosts'][number]> {
  const found = await findHost(cluster, host);
  if (found) return found;
  throw new AppError('NOT-FOUND', {
    en: `${host} is not a host of ${cluster.name}.`,
    zh: `${host} 不是 ${cluster.name} 的主机。`,
    seen: cluster.hosts.map(({ address }) => address).join(', '),
  });
}

function directoriesIn(at: ResolvedInstallation): string[] {
  const { programs, work, config, data, log, files = {} } = pathsOf(at);
  const others = Object.values(files).map((file) => posix.dirname(file));
  return [at.dir, at.project ?? work, programs, config, data, log, ...others];
}

/** What the other hosts have too comes from them, because it may have been edited since. */
async function ownUploads(clusterId: string, facts: Reinstall, version: string): Promise<Placement[]> {
  const all = await installedUploads(clusterId, version);
  const sources = facts.customFiles.flatMap(({ args }) => args.sets.map(({ hostId }) => hostId));
  const copied = all.filter(({ hostId }) => sources.includes(hostId)).map(({ target }) => target);
  return all.filter(
    ({ hostId, dir, target }) =>
      hostId === facts.hostId &&
      facts.installations.some(({ at, isBare }) => isBare && at.dir === dir) &&
      !copied.some(({ path, fileId }) => path === target.path && fileId === target.fileId),
  );
}

async function inspect(
  ctx: HostContext,
  cluster: ResolvedCluster,
  known: Reinstall & { package: PlannedPackage },
  host: PreparedHost & { addsUser: boolean },
): Promise<Reinstall> {
  const { hostId, documents } = known;
  const { version } = known.package;
  const own = cluster.installations.filter((at) => at.hostId === hostId);
  const records = await dataRecords(cluster.id);
  const all = own.flatMap(nodesIn);
  const [installations, nodes, launchers, peers, others] = await Promise.all([
    Promise.all(own.map((at) => installationRemains(ctx, at))),
    Promise.all(
      all.map((node) =>
        nodeRemains(
          ctx,
          node,
          documents,
          records.find(({ alias }) => alias === node.alias),
        ),
      ),
    ),
    Promise.all(
      all.filter((node) => isLaunched(node) && !node.project).map((node) => relaunchOf(ctx, node, host)),
    ),
    peersOf(cluster, hostId),
    db().cluster.findMany({
      where: { id: { not: cluster.id }, deployedAt: { not: null }, hosts: { some: { hostId } } },
      orderBy: { name: 'asc' },
      select: { name: true },
    }),
  ]);
  const links = linksFor(
    [...(await knownLinks(cluster.id)), ...(await repairLinks(cluster.id))],
    all,
    documents,
  );
  const dirs = [...new Set([...own.flatMap(directoriesIn), ...host.dataDirs, ...links.map(holderOf)])].sort();
  const lost = nodes.filter(({ directories, isRunning }) => directories.length > 0 && !isRunning);
  const facts: Reinstall = {
    ...known,
    isMissing: host.addsUser || installations.some(({ hasPrograms, isBare }) => !hasPrograms || isBare),
    host: { ...host, dirs, formerIds: cluster.containerized ? [] : await formerIds(ctx, host.user, nodes) },
    installations,
    nodes,
    lost,
    links,
    launchers,
    peers,
    idleDisks: await idleDisks(ctx),
    customFiles: await filesFromPeers(ctx, cluster, { ...known, installations, peers }),
    backupDirectories: await backupDirectoriesOf(
      cluster,
      all.map(({ alias }) => alias),
    ),
  };
  const gone = lost.flatMap(({ directories }) => directories.map(({ path }) => path));
  const unmounted = await unmountedFindings(ctx, [...dirs, ...gone]);
  // Whatever else seems to be lost may be on those disks.
  if (unmounted.length > 0) return { ...facts, findings: unmounted };
  const findings = [
    ...(facts.isMissing ? await versionFindings(cluster.id, peers, version) : []),
    ...reinstallFindings(
      cluster,
      facts,
      others.map(({ name }) => name),
    ),
  ];
  return { ...facts, findings, uploads: await ownUploads(cluster.id, facts, version) };
}

async function lacksUser(hostId: string, user: string): Promise<boolean> {
  const options = { timeoutMs: CHECK_MS, root: true, check: false };
  return (await withHost(hostId, (conn) => conn.exec(shell`id ${user}`, options))).exitCode === 1;
}

/** Changes nothing, and needs no running node. */
export async function gatherReinstall(cluster: ResolvedCluster, hostId: string): Promise<Reinstall> {
  const [{ documents }, row, options, [surveyed]] = await Promise.all([
    configView(cluster.id, { fresh: true }),
    db().cluster.findUniqueOrThrow({
      where: { id: cluster.id },
      select: { package: true, licence: { select: { id: true, sha256: true } } },
    }),
    storedOptions(cluster.id),
    surveyHosts(cluster, [{ hostId }]),
  ]);
  const unread: Reinstall = {
    hostId,
    address: surveyed?.address ?? '',
    documents,
    licence: row.licence ?? undefined,
    isMissing: false,
    findings: [],
    installations: [],
    nodes: [],
    lost: [],
    links: [],
    idleDisks: [],
    launchers: [],
    peers: [],
    customFiles: [],
    uploads: [],
    backupDirectories: [],
  };
  if (!row.package || !surveyed) return { ...unread, findings: [noPackage] };
  const known = { ...unread, package: plannedPackage(row.package) };
  try {
    const { root, dedicated, user } = surveyed;
    const addsUser = root && dedicated && (await lacksUser(hostId, user));
    const on = { services: options.services, limits: options.limits && root };
    const target = { ...(await targetFor(hostId)), ...(addsUser && { workAs: undefined }) };
    return await closeAfter(await connectHost(target, { timeoutMs: CHECK_MS }), async (conn) => {
      const ctx = { ...inspectionContext(cluster.id, conn), signal: AbortSignal.timeout(5 * MINUTE) };
      const findings = await strandedOn(ctx, hostId);
      if (findings.length > 0) return { ...known, findings };
      return inspect(ctx, cluster, known, { ...surveyed, on, addsUser });
    });
  } catch (error) {
    if (!isAppError(error)) throw error;
    return { ...known, findings: [{ ...findingOf(error), host: known.address }] };
  }
}
