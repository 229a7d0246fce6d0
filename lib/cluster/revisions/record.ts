import type { Text } from '@/lib/core/text';
import 'server-only';
import { storeLayout } from '@/lib/cluster/records/resolve-cluster';
import type { ConfigDocument } from '@/lib/core/config/document';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { steadyNow } from '@/lib/platform/db/steady-clock';
import { json } from '@/lib/runs/store';
import { auditedEdits } from './audited-edits';
import { nextSpec } from './next-spec';
import { revisionOf, type StoredRevision } from './store';
import { forgetView } from './view';

/**
 * Updates the spec to match these config files where it can. Returns log messages about what the spec cannot
 * represent.
 */
export async function updateSpecFromFiles(
  tx: Tx,
  clusterId: string,
  documents: ConfigDocument[],
): Promise<Text[]> {
  const cluster = await tx.cluster.findUniqueOrThrow({ where: { id: clusterId }, select: { spec: true } });
  const next = nextSpec(ClusterSpec.parse(cluster.spec), documents);
  if (!next)
    return [
      {
        en: 'Deck did not update its list of the cluster’s nodes, because the config files cannot be parsed or they name a host outside this cluster',
        zh: 'Deck 的节点列表未更新：配置文件无法解析，或引用了集群之外的主机',
      },
    ];
  await tx.cluster.update({
    where: { id: clusterId },
    data: { spec: json(next.spec), revision: { increment: 1 } },
  });
  await storeLayout(tx, clusterId);
  return next.complete
    ? []
    : [
        {
          en: 'Deck’s forms cannot show some lines of the config files. Deck saved those lines exactly as written',
          zh: '配置文件中的部分行无法在 Deck 的表单中显示，但已原样保存',
        },
      ];
}

/**
 * Marks nodes that run with values older than a revision's. A node that is marked again keeps its original
 * `waitingSince` and `startedWith`.
 */
export async function markForRestart(
  tx: Pick<Tx, 'restartMark' | 'configRevision'>,
  clusterId: string,
  revision: number,
  aliases: readonly string[],
): Promise<void> {
  const since = steadyNow();
  const [own, before] = await tx.configRevision.findMany({
    where: { clusterId, status: 'applied', number: { lte: revision } },
    orderBy: { number: 'desc' },
    select: { number: true, kind: true },
    take: 2,
  });
  // Controllers cache the node list, which no setting reveals. Only a restart refreshes it.
  const listed = own?.kind === 'setup' ? { startedWith: null, open: json([{ name: 'cluster.nodes' }]) } : {};
  const startedWith = before?.number ?? null;
  for (const alias of aliases) {
    await tx.restartMark.upsert({
      where: { clusterId_alias: { clusterId, alias } },
      create: { clusterId, alias, revision, since, startedWith, waitingSince: new Date(), ...listed },
      update: { revision, since, ...listed },
    });
  }
}

/**
 * Marks a pending or failed revision as applied, and updates the spec, restart marks and audit log in the same
 * transaction. Returns messages for the run's log. Does nothing if it is already applied.
 */
export async function recordApplied(revisionId: string, restart: readonly string[]): Promise<Text[]> {
  const row = await db().configRevision.findUniqueOrThrow({ where: { id: revisionId } });
  const revision = revisionOf(row);
  if (revision.status === 'applied') return [];
  const notes = await db().$transaction((tx) => record(tx, revision, restart));
  forgetView(revision.clusterId);
  return notes;
}

async function record(tx: Tx, revision: StoredRevision, restart: readonly string[]): Promise<Text[]> {
  const { id, clusterId, number, documents, author, authorId, changes, runId } = revision;
  const at = new Date();
  await tx.configRevision.update({ where: { id }, data: { status: 'applied', appliedAt: at } });
  const notes = await updateSpecFromFiles(tx, clusterId, documents);
  await markForRestart(tx, clusterId, number, restart);
  const { name } = await tx.cluster.findUniqueOrThrow({ where: { id: clusterId }, select: { name: true } });
  const run = runId ? await tx.run.findUnique({ where: { id: runId }, select: { note: true } }) : null;
  await writeAudit(
    tx,
    { userName: author, note: run?.note, ...(authorId ? { userId: authorId } : {}) },
    {
      action: 'config.apply',
      ...about('cluster', clusterId, name),
      details: { revision: number, documents: changes.map(({ key }) => key), restart: [...restart] },
      change: auditedEdits(changes),
    },
  );
  return notes;
}
