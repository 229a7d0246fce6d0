import 'server-only';
import type { BackupLocation } from '@/lib/cluster/backup-files/types';
import { storedOf } from '@/lib/cluster/records/layout';
import {
  type ResolvedCluster,
  storeInstallations,
  storeMembers,
} from '@/lib/cluster/records/resolve-cluster';
import { markForRestart } from '@/lib/cluster/revisions/record';
import { effectOf } from '@/lib/cluster/revisions/restart-needs';
import { nextNumber, storeRevision } from '@/lib/cluster/revisions/store';
import { readdress } from '@/lib/core/config/readdress';
import { AppError } from '@/lib/core/errors/errors';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { EVERYWHERE, withAddresses } from '@/lib/inventory/hosts/address-range';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import type { Host } from '@/lib/platform/db/generated/client';
import { auditRunEffect, json } from '@/lib/runs/store';
import { blockingRuns } from '@/lib/runs/transitions';
import type { Update } from './compare';
import { formerOf, markerIn } from './recognise';

/** Pinned certificates follow their nodes. Otherwise Deck would trust whatever the new address presents. */
export async function storeSpec(
  tx: Tx,
  clusterId: string,
  before: ClusterSpec,
  after: ClusterSpec,
): Promise<void> {
  const pins = await tx.nodeCertificate.findMany({ where: { clusterId } });
  await tx.nodeCertificate.deleteMany({ where: { clusterId } });
  for (const { alias, host, port } of after.nodes) {
    const old = before.nodes.find((node) => node.alias === alias);
    const pin = pins.find(({ site }) => site === `${old?.host}:${old?.port}`);
    if (pin)
      await tx.nodeCertificate.create({
        data: {
          ...pin,
          site: `${host}:${port}`,
          trusted: pin.trusted ?? undefined,
          offered: pin.offered ?? undefined,
        },
      });
  }
  await tx.cluster.update({
    where: { id: clusterId },
    data: { spec: json(after), revision: { increment: 1 } },
  });
}

/** Gives a host's nodes a new address. Deployed clusters other than `clusterId` keep theirs if they `stay`. */
async function moveHost(
  tx: Tx,
  { clusterId, host, to, stay }: { clusterId: string; host: Host; to: string; stay: boolean },
  actor: Actor,
): Promise<void> {
  const { id: hostId } = host;
  const from = forNodes(host).address;
  if (stay)
    await tx.clusterHost.updateMany({
      where: { hostId, nodeAddress: null, cluster: { deployedAt: { not: null } } },
      data: { nodeAddress: from },
    });
  await tx.clusterHost.updateMany({
    where: { hostId, OR: [{ clusterId }, { nodeAddress: to }] },
    data: { nodeAddress: null },
  });
  if (from === to) return;
  await tx.host.update({ where: { id: hostId }, data: { nodeAddress: to === host.address ? null : to } });
  await writeAudit(tx, actor, {
    action: 'host.update',
    ...about('host', hostId, host.name),
    details: { nodeAddress: to, before: from },
  });
}

/**
 * Clusters name a host by its node address, so the neighbours follow. Their passwords wait for their own scans. With
 * `alone`, only this cluster's files have changed, so only drafts follow.
 */
export async function moveHosts(tx: Tx, after: ResolvedCluster, actor: Actor, alone = false): Promise<void> {
  const moves: { hostId: string; from: string; to: string; stay: boolean }[] = [];
  for (const { id: hostId, address: to } of after.hosts) {
    const host = await tx.host.findUniqueOrThrow({ where: { id: hostId } });
    const own = (await tx.clusterHost.findFirst({ where: { hostId, clusterId: after.id } }))?.nodeAddress;
    const from = forNodes(host).address;
    if ((own ?? from) === to) continue;
    const stay = alone || Boolean(own);
    if (from !== to) moves.push({ hostId, from, to, stay });
    await moveHost(tx, { clusterId: after.id, host, to, stay }, actor);
  }
  const neighbours = await tx.cluster.findMany({
    where: {
      id: { not: after.id },
      hosts: { some: { hostId: { in: moves.map(({ hostId }) => hostId) } } },
      OR: moves.map(({ hostId, stay }) => ({
        hosts: { some: { hostId } },
        ...(stay && { deployedAt: null }),
      })),
    },
    select: { id: true, name: true, spec: true, runs: { where: blockingRuns, select: { id: true } } },
  });
  const now = (address: string): string => moves.find(({ from }) => from === address)?.to ?? address;
  for (const { id, name, runs, ...row } of neighbours) {
    if (runs.length > 0)
      throw new AppError('HOST-BUSY', {
        en: `A run of ${name} is using a host whose address has changed.`,
        zh: `集群 ${name} 的任务正在使用地址已变更的主机。`,
        remedy: {
          en: 'Wait for that run or cancel it, then scan again.',
          zh: '请等待该任务结束或将其取消，然后重新扫描。',
        },
      });
    const spec = ClusterSpec.parse(row.spec);
    await storeSpec(tx, id, spec, {
      ...spec,
      hosts: spec.hosts.map((host) => ({ ...host, address: now(host.address) })),
      nodes: spec.nodes.map((node) => ({ ...node, host: now(node.host) })),
    });
  }
}

/** Backups inside an installation have moved with it if Deck's own marker has. */
async function moveBackups(tx: Tx, cluster: ResolvedCluster, { found, after }: Update): Promise<void> {
  const follow = (place: BackupLocation): BackupLocation => {
    const seen = found.installations.find(
      (each) => each.host.id === place.hostId && formerOf(cluster, each)?.dir === place.dir,
    );
    const dir = seen && formerOf(after, seen)?.dir;
    if (!seen || !dir) return place;
    const isCarried = markerIn(seen)?.package && place.path.startsWith(`${place.dir}/.deck/`);
    return { ...place, dir, path: isCarried ? dir + place.path.slice(place.dir.length) : place.path };
  };
  const withCopy = ({ copy, ...place }: BackupLocation): BackupLocation => {
    const home = cluster.installations.find(
      ({ hostId, dir }) => hostId === copy?.hostId && copy.dir.startsWith(`${dir}/.deck/`),
    );
    if (!copy || !home) return { ...follow(place), copy };
    const moved = (path: string): string =>
      follow({ ...place, hostId: home.hostId, dir: home.dir, path }).path;
    return { ...follow(place), copy: { ...copy, dir: moved(copy.dir), path: moved(copy.path) } };
  };
  for (const { id, places } of await tx.backup.findMany({ where: { clusterId: cluster.id } }))
    await tx.backup.update({
      where: { id },
      data: { places: json((places as unknown as BackupLocation[]).map(withCopy)) },
    });
}

/** Updates the cluster's row in place, so that everything that refers to it stays. */
export async function storeUpdate(
  tx: Tx,
  cluster: ResolvedCluster,
  update: Update,
  { runId, actor, packageId }: { runId: string; actor: Actor; packageId?: string | null | undefined },
): Promise<void> {
  const { id: clusterId } = cluster;
  const { after, stored, documents, diffs, changes } = update;
  const row = await tx.cluster.findUniqueOrThrow({ where: { id: clusterId } });
  // An old address may pass to another machine.
  const consoleAddresses =
    row.consoleAddresses === EVERYWHERE
      ? EVERYWHERE
      : withAddresses(
          '',
          after.hosts.map(({ address }) => address),
        );
  await tx.cluster.update({ where: { id: clusterId }, data: { consoleAddresses, packageId } });
  await moveHosts(tx, after, actor);
  await storeSpec(tx, clusterId, cluster.spec, after.spec);
  await storeMembers(tx, clusterId, after.hosts);
  await tx.installation.deleteMany({ where: { clusterId } });
  await storeInstallations(tx, clusterId, after.installations.map(storedOf));
  if (changes.some(({ what }) => what === 'deck')) await moveBackups(tx, cluster, update);
  const gone = { where: { clusterId, alias: { notIn: after.spec.nodes.map(({ alias }) => alias) } } };
  await tx.restartMark.deleteMany(gone);
  await tx.nodeData.deleteMany(gone);
  await tx.configDrift.updateMany({ where: { clusterId }, data: { items: [], problems: [] } });

  // The nodes respond at their new addresses, but may not have loaded other edits.
  const loaded = documents.map((each) => {
    const old = each.key === 'cluster.nodes' ? undefined : stored.find(({ key }) => key === each.key);
    return old ? { ...old, text: readdress(old.text, stored, documents) } : each;
  });
  const restart = effectOf(loaded, documents).restart.map(({ alias }) => alias);
  const number = await nextNumber(tx, clusterId);
  const revision = { clusterId, number, runId, kind: 'adopt' as const, note: '', appliedAt: new Date() };
  await storeRevision(tx, { ...revision, documents, changes: diffs, restart }, actor);
  await markForRestart(tx, clusterId, number, restart);
  await auditRunEffect(tx, runId, 'cluster.rescan', { revision: number, changes });
}
