import 'server-only';
import { randomUUID } from 'node:crypto';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { refusalOf } from '@/lib/core/errors/errors';
import { forbids } from '@/lib/core/findings/finding';
import { sha256 } from '@/lib/core/hashes/sha256';
import { steadyNow } from '@/lib/platform/db/steady-clock';
import type { ActionContext } from '@/lib/runs/action';
import { bindStep } from '@/lib/runs/registry';
import { checkDatabase } from '@/lib/table-backups/backup/check';
import { completePoint } from '@/lib/table-backups/backup/complete-point';
import { copyDatabase } from '@/lib/table-backups/backup/copy';
import { prepareBackup } from '@/lib/table-backups/backup/prepare';
import { gatherRestoreFacts } from '@/lib/table-backups/restore/facts';
import { restoreFindings } from '@/lib/table-backups/restore/findings';
import type { RestoreInput } from '@/lib/table-backups/restore/input';
import { planRestore } from '@/lib/table-backups/restore/plan';
import { pointDir, pointId } from '@/lib/table-backups/restore-points/layout';
import { type Manifest, parseManifest } from '@/lib/table-backups/restore-points/manifest';
import type { Branches } from './branches';

/** Where a rehearsal works. Deck deletes `dir`. */
export interface Place {
  ctx: ActionContext;
  cluster: ResolvedCluster;
  node: NodeArgs;
  dir: string;
  branches: Branches;
  /** Called after each half of a backup or a restore. */
  advance(): void;
}

/** A restore point that has no row in Deck's database, so no list, policy or copy sees it. */
export interface ScratchPoint {
  id: string;
  path: string;
  manifestSha256: string;
  manifest: Manifest;
}

/** Each database has its own, because a backup clears the others' working copies from its directory. */
export const backupRoot = (dir: string, database: string): string =>
  `${dir}/backups-${sha256(database).slice(0, 8)}`;

/** Backs up a scratch database with the actions of a table backup. Unchanged files are linked from `base`. */
export async function backUp(
  { ctx, node, dir, advance }: Place,
  database: string,
  { tables, base }: { tables?: string[]; base?: ScratchPoint } = {},
): Promise<ScratchPoint> {
  const id = pointId(steadyNow().toISOString(), randomUUID());
  const target = { root: backupRoot(dir, database), pointId: id, node };
  const args = { ...target, database, tables, base: base?.path, isScratch: true };
  await prepareBackup.apply(ctx, { ...target, databases: [database] });
  await copyDatabase.apply(ctx, args);
  advance();
  await checkDatabase.apply(ctx, args);
  advance();
  const policy = { id: 'rehearsal', name: 'rehearsal' };
  const text = await completePoint(ctx, { ...target, databases: [database], policy });
  return { id, path: pointDir(target.root, id), manifestSha256: sha256(text), manifest: parseManifest(text) };
}

/** Reviews, plans and runs a table restore. Throws the review's first blocker, and the errors of the steps. */
export async function restore(
  { ctx, cluster, node, dir, advance }: Place,
  point: ScratchPoint,
  what: Pick<RestoreInput, 'database' | 'table' | 'partitions' | 'newDatabase'>,
): Promise<void> {
  const { id, path, manifestSha256 } = point;
  const { alias: nodeAlias, hostId, address } = node;
  const clusterId = cluster.id;
  // Restores into different databases may overlap, so they cannot share a temporary directory.
  const directory = `${dir}/restores-${sha256(what.newDatabase ?? what.database ?? '').slice(0, 8)}`;
  const input = { ...what, clusterId, pointId: id, nodeAlias, directory };
  const row = { id, path, manifestSha256, clusterId, hostId, address, policyId: null, status: 'verified' };
  const at = steadyNow().toISOString();
  // The temporary tables of a user's unfinished restore are not the rehearsal's to drop.
  const facts = { ...(await gatherRestoreFacts(cluster, input, row)), leftovers: [] };
  const it = { id: randomUUID(), at, cluster, input, facts };
  const blockers = restoreFindings(it).filter(forbids);
  advance();
  if (blockers.length > 0) throw refusalOf(blockers);
  for (const step of planRestore(it).flatMap(({ steps }) => steps)) {
    const bound = bindStep(step);
    const own = { ...ctx, step };
    if ((await bound.check?.(own)) !== 'done') await bound.apply(own);
  }
  advance();
}
