import 'server-only';
import { inventoryChanged } from '@/lib/cluster/records/changes';
import { forgetLost } from '@/lib/cluster/records/lost-hosts';
import {
  type ResolvedCluster,
  resolveCluster,
  storeLayout,
  storeMembers,
} from '@/lib/cluster/records/resolve-cluster';
import { auditedEdits } from '@/lib/cluster/revisions/audited-edits';
import { nextSpec } from '@/lib/cluster/revisions/next-spec';
import { markForRestart } from '@/lib/cluster/revisions/record';
import { lastApplied, nextNumber, revisionOf, storeRevision } from '@/lib/cluster/revisions/store';
import type { DocumentDiff } from '@/lib/cluster/revisions/types';
import { configView, forgetView } from '@/lib/cluster/revisions/view';
import type { ConfigDocument } from '@/lib/core/config/document';
import { siteOf } from '@/lib/core/config/site';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import { addressAfter, isInPlace } from '@/lib/core/topology/change-sites';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { recheckBriefly } from '@/lib/inventory/hosts/check-hosts';
import { forgetRoutes } from '@/lib/inventory/hosts/node-ports';
import { moveCopies } from '@/lib/operations/metadata-backup/copy-host';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { oldestFirst, position, since } from '@/lib/runs/order';
import { json, requesterOf } from '@/lib/runs/store';
import { moveHosts, storeSpec } from '../rescan/store';
import { noteRemovedNodes } from './removed-nodes';
import type { SetupRecord, SetupStore } from './setup-store';
import { auditedChange } from './site-words';
import { changedCluster, changesOf } from './target-cluster';

async function isRecorded(clusterId: string, nodeChange: NodeChange): Promise<boolean> {
  const cluster = await db().cluster.findUniqueOrThrow({ where: { id: clusterId }, select: { spec: true } });
  const { nodes } = ClusterSpec.parse(cluster.spec);
  const has = new Set(nodes.map(siteOf));
  const added = new Set(nodeChange.add.map(({ alias }) => alias));
  const left = nodes.some(({ alias }) => nodeChange.remove.includes(alias) && !added.has(alias));
  return nodeChange.add.map(siteOf).every((site) => has.has(site)) && !left;
}

export async function storeCluster(
  tx: Tx,
  { id, spec, hosts, installations }: ResolvedCluster,
): Promise<void> {
  await tx.cluster.update({ where: { id }, data: { spec: json(spec), revision: { increment: 1 } } });
  await storeMembers(tx, id, hosts);
  await storeLayout(tx, id, installations);
  await forgetLost(tx, id, (hostId) => !hosts.some((host) => host.id === hostId));
}

async function store(
  tx: Tx,
  { clusterId, runId, wish: nodeChange, restart, note, revertOf, gone }: SetupRecord,
  [before, after]: [ResolvedCluster, ResolvedCluster],
  revision: { documents: ConfigDocument[]; changes: DocumentDiff[] },
): Promise<number> {
  const run = await tx.run.findUniqueOrThrow({
    where: { id: runId },
    select: { requestedBy: true, requestedById: true, note: true },
  });
  const number = await nextNumber(tx, clusterId);
  const made = { clusterId, number, kind: 'setup' as const, note, runId, revertOf, appliedAt: new Date() };
  await storeRevision(tx, { ...made, ...revision, restart }, requesterOf(run));
  await tx.restartMark.deleteMany({ where: { clusterId, alias: { in: nodeChange.remove } } });
  await markForRestart(tx, clusterId, number, restart);
  await writeAudit(tx, requesterOf(run), {
    action: 'cluster.change-nodes',
    ...about('cluster', clusterId, after.name),
    details: { ...auditedChange(before.spec, nodeChange), revision: number, runId, revertOf, gone },
    change: auditedEdits(revision.changes),
  });
  return number;
}

/** Applies the change to the stored config files, so unrelated drift is not adopted. Files of new nodes are based on existing ones. */
function documentsAfter(
  stored: ConfigDocument[],
  current: ConfigDocument[],
  spec: ClusterSpec,
  nodeChange: NodeChange,
): ConfigDocument[] {
  const known = new Set(stored.map(({ key }) => key));
  const kept = new Map(
    changedDocuments(stored, spec, nodeChange).map((document) => [document.key, document]),
  );
  return changedDocuments(current, spec, nodeChange).map((document) =>
    // A new Raft group's files were derived from the single controller's files, which no longer exist.
    known.has(document.key) || nodeChange.ha ? (kept.get(document.key) ?? document) : document,
  );
}

/** Returns the config files from before a run changed them, or the current ones if the run did not get that far. */
async function documentsBefore(clusterId: string, runId?: string): Promise<ConfigDocument[]> {
  const where = { clusterId, status: 'applied' };
  const run = await db().run.findUniqueOrThrow({ where: { id: runId ?? '' }, select: position });
  // A rehearsal is recorded by the later run that finishes it.
  const later = await db().run.findMany({
    where: { clusterId, kind: 'setup', ...since(run) },
    select: { id: true },
    orderBy: oldestFirst,
  });
  const own = await db().configRevision.findFirst({
    where: { ...where, runId: { in: later.map(({ id }) => id) } },
    orderBy: { number: 'asc' },
  });
  const before = await db().configRevision.findFirst({
    where: { ...where, ...(own && { number: { lt: own.number } }) },
    orderBy: { number: 'desc' },
  });
  return before ? revisionOf(before).documents : (await lastApplied(clusterId)).documents;
}

/** The installations stay as they are. Nothing is left at the old sites, so no node counts as removed. */
async function recordSites(change: SetupRecord): Promise<number> {
  const { clusterId, runId, wish } = change;
  const [before, last] = await Promise.all([resolveCluster(clusterId), lastApplied(clusterId)]);
  const documents = changedDocuments(last.documents, before.spec, wish);
  const made = changedCluster(before, wish, before.hosts);
  const after = { ...made, spec: nextSpec(made.spec, documents)?.spec ?? made.spec };
  const changes = changesOf([before, last.documents], [after, documents]);
  const number = await db().$transaction(async (tx) => {
    const run = await tx.run.findUniqueOrThrow({ where: { id: runId }, omit: { plan: true } });
    await moveHosts(tx, after, requesterOf(run), true);
    await storeSpec(tx, clusterId, before.spec, after.spec);
    await noteRemovedNodes(tx, after, after);
    return store(tx, change, [before, after], { documents, changes });
  });
  forgetRoutes();
  forgetView(clusterId);
  await inventoryChanged();
  // The stored facts of these hosts still claim their old addresses.
  const moved = before.hosts.flatMap(({ id, address }) =>
    addressAfter(wish, address) === address ? [] : id,
  );
  await recheckBriefly(await db().host.findMany({ where: { id: { in: moved }, factsAt: { not: null } } }));
  return number;
}

async function record(change: SetupRecord): Promise<number> {
  const { clusterId, wish: nodeChange } = change;
  if (isInPlace(nodeChange)) return recordSites(change);
  const [before, last, view] = await Promise.all([
    resolveCluster(clusterId),
    lastApplied(clusterId),
    configView(clusterId, { fresh: true }),
  ]);
  const current = view.documents.map(({ key, kind, alias, text }) => ({ key, kind, alias, text }));
  const returns = nodeChange.ha === false;
  const documents = returns
    ? await documentsBefore(clusterId, change.undoes)
    : documentsAfter(last.documents, current, before.spec, nodeChange);
  const made = changedCluster(before, nodeChange, change.hosts);
  const after = returns ? { ...made, spec: nextSpec(made.spec, documents)?.spec ?? made.spec } : made;
  const changes = changesOf([before, last.documents], [after, documents]);
  const number = await db().$transaction(async (tx) => {
    await noteRemovedNodes(tx, before, after);
    await moveCopies(tx, before, after);
    await storeCluster(tx, after);
    return store(tx, change, [before, after], { documents, changes });
  });
  forgetView(clusterId);
  await inventoryChanged();
  return number;
}

/** Stores node changes in one database transaction, so that topology, hosts, revision, marks and audit stay consistent. */
export const setupRecords: SetupStore = { isRecorded, record };
