import 'server-only';
import { knownSteps } from '@/lib/cluster/records/known-steps';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import type { ConfigDocument } from '@/lib/core/config/document';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { ConfigRevision } from '@/lib/platform/db/generated/client';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import { json } from '@/lib/runs/store';
import { storedHeading, storedPlan } from '@/lib/runs/stored-plan';
import { configKeyOf, documentOf, isGroupKey } from './documents';
import type { DocumentDiff, RevisionKind, RevisionStatus } from './types';

/** A stored revision with its JSON columns parsed. */
export interface StoredRevision
  extends Omit<ConfigRevision, 'documents' | 'changes' | 'restart' | 'kind' | 'status'> {
  kind: RevisionKind;
  status: RevisionStatus;
  documents: ConfigDocument[];
  changes: DocumentDiff[];
  restart: string[];
}

/** Returns a row with its JSON columns typed. */
export function revisionOf(row: ConfigRevision): StoredRevision {
  return row as unknown as StoredRevision;
}

/** Returns the newest revisions of a cluster, of any status, newest first. */
export async function newestRevisions(clusterId: string, take: number): Promise<StoredRevision[]> {
  const rows = await db().configRevision.findMany({
    where: { clusterId },
    orderBy: { number: 'desc' },
    take,
  });
  return rows.map(revisionOf);
}

/**
 * Returns the last applied revision, which the cluster should match. If there is none, creates the first from the
 * files that the deployment wrote. Throws CONFIG-NOT-DEPLOYED.
 */
export async function lastApplied(clusterId: string): Promise<StoredRevision> {
  const found = await newestApplied(clusterId);
  if (found) return found;
  await makeFirst(clusterId);
  const made = await newestApplied(clusterId);
  if (!made) throw notDeployed();
  return made;
}

/** Returns the last applied revision, or undefined until a deployed cluster's configuration is first viewed. */
export async function newestApplied(clusterId: string): Promise<StoredRevision | undefined> {
  const row = await db().configRevision.findFirst({
    where: { clusterId, status: 'applied' },
    orderBy: [{ appliedAt: 'desc' }, { number: 'desc' }],
  });
  return row ? revisionOf(row) : undefined;
}

/** Returns the config files of every applied revision, oldest first. */
export async function appliedDocuments(clusterId: string): Promise<ConfigDocument[][]> {
  const rows = await db().configRevision.findMany({
    where: { clusterId, status: 'applied' },
    orderBy: { number: 'asc' },
  });
  return rows.map((row) => revisionOf(row).documents);
}

/** Returns the revision that was in force at this time, or else the first. Throws CONFIG-NOT-DEPLOYED. */
export async function revisionAt(clusterId: string, time: Date): Promise<StoredRevision> {
  const row = await db().configRevision.findFirst({
    where: { clusterId, status: 'applied', OR: [{ appliedAt: { lte: time } }, { number: 1 }] },
    orderBy: { number: 'desc' },
  });
  return row ? revisionOf(row) : lastApplied(clusterId);
}

/** Returns whether a rescan, the only run that adopts files, or a change in place may have altered the sites since then. */
export async function isRescannedSince(clusterId: string, time: Date): Promise<boolean> {
  const where = { clusterId, kind: 'adopt', runId: { not: null }, appliedAt: { gt: time } };
  if ((await db().configRevision.count({ where })) > 0) return true;
  const inPlace = { clusterId, kind: 'setup', steps: { some: { stageKey: 'stopped' } } };
  return (
    (await db().runStep.count({ where: { run: inPlace, stageKey: 'record', endedAt: { gt: time } } })) > 0
  );
}

function notDeployed(): AppError {
  return new AppError('CONFIG-NOT-DEPLOYED', {
    en: 'This cluster is not deployed yet. Edit its configuration in the draft.',
    zh: '该集群尚未部署，请在草稿中修改配置。',
  });
}

/** Returns the config files that a deployment's steps wrote. */
function writtenBy(
  plan: Plan,
  locations: Awaited<ReturnType<typeof resolveCluster>>['installations'],
): ConfigDocument[] {
  const documents = new Map<string, ConfigDocument>();
  for (const step of stepsOf(plan, knownSteps.writeConfig)) {
    const { dir, files } = step.args;
    const at = locations.find((location) => location.hostId === step.hostId && location.dir === dir);
    for (const { name, content } of files) {
      const owner = name === 'agent.cfg' ? at?.agent : at?.controller;
      const key = isGroupKey(name) ? name : owner && configKeyOf(owner);
      if (key && !documents.has(key)) documents.set(key, documentOf(key, content));
    }
  }
  return [...documents.values()];
}

async function makeFirst(clusterId: string): Promise<void> {
  const runs = await db().run.findMany({
    where: { clusterId, kind: 'deploy', status: 'succeeded' },
    orderBy: { endedAt: 'desc' },
  });
  const run = runs.find((each) => storedHeading(each).complete);
  if (!run) throw notDeployed();
  const { installations } = await resolveCluster(clusterId);
  const documents = writtenBy(storedPlan(run), installations);
  const at = run.endedAt ?? run.createdAt;
  const data = {
    clusterId,
    number: 1,
    kind: 'first',
    status: 'applied',
    documents: json(documents),
    changes: json([]),
    restart: json([]),
    author: run.requestedBy,
    authorId: run.requestedById,
    runId: run.id,
    createdAt: at,
    appliedAt: at,
  };
  // Two concurrent first views create the same row, so the second keeps the existing one.
  await db().configRevision.upsert({
    where: { clusterId_number: { clusterId, number: 1 } },
    create: data,
    update: {},
  });
}

/** Returns the number that the next revision gets. */
export async function nextNumber(tx: Tx, clusterId: string): Promise<number> {
  const { _max } = await tx.configRevision.aggregate({ where: { clusterId }, _max: { number: true } });
  return (_max.number ?? 0) + 1;
}

export interface NewRevision
  extends Pick<
    StoredRevision,
    'clusterId' | 'number' | 'kind' | 'documents' | 'changes' | 'restart' | 'note'
  > {
  id?: string;
  revertOf?: number | undefined;
  runId?: string;
  /** Absent while its run has yet to apply it. */
  appliedAt?: Date;
}

/** Stores a revision in the caller's transaction, by default with the actor's note. A concurrently used number fails as a unique violation. */
export async function storeRevision(
  tx: Pick<Tx, 'configRevision'>,
  { documents, changes, restart, revertOf, note, ...rest }: NewRevision,
  actor: Actor,
): Promise<void> {
  await tx.configRevision.create({
    data: {
      ...rest,
      status: rest.appliedAt ? 'applied' : 'pending',
      documents: json(documents),
      changes: json(changes),
      restart: json(restart),
      revertOf: revertOf ?? null,
      note: note || actor.note,
      author: actor.userName,
      authorId: actor.userId ?? null,
    },
  });
}

/** Marks revisions as failed if their run ended without applying them. Resuming that run still applies them. */
export async function failUnappliedRevisions(clusterId: string): Promise<void> {
  const pending = await db().configRevision.findMany({
    where: { clusterId, status: 'pending' },
    select: { id: true, runId: true },
  });
  if (pending.length === 0) return;
  const ended = await db().run.findMany({
    where: {
      id: { in: pending.flatMap(({ runId }) => runId ?? []) },
      status: { in: ['failed', 'cancelled', 'interrupted', 'succeeded'] },
    },
    select: { id: true },
  });
  const over = new Set(ended.map(({ id }) => id));
  const ids = pending.filter(({ runId }) => runId !== null && over.has(runId)).map(({ id }) => id);
  await db().configRevision.updateMany({
    where: { id: { in: ids }, status: 'pending' },
    data: { status: 'failed' },
  });
}
