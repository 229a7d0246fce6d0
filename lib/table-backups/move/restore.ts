import 'server-only';
import { z } from 'zod';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { forbids } from '@/lib/core/findings/finding';
import type { Case, Operation } from '@/lib/operations/operation';
import { Prisma } from '@/lib/platform/db/generated/client';
import { sameRunsAs } from '@/lib/runs/declaration';
import { json } from '@/lib/runs/store';
import { gatherRestoreFacts, objectOf, type RestoreFacts } from '../restore/facts';
import type { RestoreCase } from '../restore/findings';
import { SourceInput } from '../restore/input';
import { writtenSinceMove } from '../restore/moved-tables';
import { type RestorePreview, tableRestore } from '../restore/operation';
import { writtenBetween } from './differences';
import {
  accountClashes,
  carriesAccounts,
  leftOutFindings,
  staleFindings,
  targetWrites,
  versionFindings,
} from './findings';
import { onData, sharedAccounts, tableVersions, unread } from './read';
import { getMove, pointOfMove } from './store';
import type { TableVersion } from './types';

const Input = SourceInput.pick({ clusterId: true, nodeAlias: true, directory: true }).extend({
  sourceClusterId: z.string().max(64),
});
type Input = z.infer<typeof Input>;

interface Facts extends RestoreFacts {
  backupRunId: string | null;
  versions: TableVersion[];
  /** Tables that the backup skipped. */
  leftOut: string[];
  /** Tables that have changed on the cluster since a move restored them. */
  writtenOnTarget: string[];
  /** Absent if the old server could not be read. */
  live?: { written: string[]; users: string[]; groups: string[] } | undefined;
}

async function gatherFacts(target: ResolvedCluster, input: Input): Promise<Facts> {
  const move = await getMove(input.sourceClusterId, target.id);
  const pointId = await pointOfMove(move);
  if (!pointId)
    throw new AppError('SERVER-MOVE-NO-BACKUP', {
      en: 'This move has no finished backup.',
      zh: '该迁移还没有已完成的备份。',
      remedy: {
        en: 'Back up the server on its “Maintenance → Move to a cluster” page.',
        zh: '请先在单节点的“运维 → 迁移到集群”页执行备份。',
        targets: ['page move'],
      },
    });
  const source = await resolveCluster(move.clusterId);
  const versions = move.versions ?? [];
  const readLive = async () => ({
    written: writtenBetween(versions, await onData(source, tableVersions)),
    ...(await sharedAccounts(source, target)),
  });
  const [facts, live] = await Promise.all([
    gatherRestoreFacts(target, { ...input, pointId }),
    readLive().catch(unread),
  ]);
  const saved = new Set(facts.targets.map(({ to }) => objectOf(to)));
  const leftOut = versions.map(({ name }) => name).filter((name) => !saved.has(name));
  const replaced = facts.targets.filter(({ exists }) => exists).map(({ to }) => to);
  const writtenOnTarget = (await writtenSinceMove(target.id, replaced)).map(objectOf);
  return { ...facts, writtenOnTarget, live, leftOut, versions, backupRunId: move.backupRunId };
}

function asRestore(it: Case<Input, Facts>): Case<RestoreCase['input'], RestoreCase['facts']> {
  const { point, manifest, serverVersion, access } = it.facts;
  const includeSettings =
    Boolean(manifest.settingsFile) && carriesAccounts(manifest.serverVersion, serverVersion);
  // The old server has these accounts and grants today, and the move is meant to bring them.
  const facts = { ...it.facts, ...(access && { access: { ...access, lacking: [] } }) };
  return { ...it, facts, input: { ...it.input, pointId: point.id, includeSettings, includeGrants: true } };
}

/** A table restore of everything in a move's latest backup. It runs on the target cluster. */
export const moveRestore: Operation<Input, Facts, RestorePreview | undefined> = {
  name: 'server-move-restore',
  ...sameRunsAs(tableRestore),
  help: {
    summary: { en: 'Restore a standalone server into this cluster', zh: '将单节点的备份恢复到本集群' },
    notes:
      'Restores the tables and accounts of the latest `server-move-backup`. `sourceClusterId` is the standalone server. The token needs the operator role on both sides.',
  },
  example: { sourceClusterId: 'old-server' },
  input: Input,
  title: ({ cluster, facts: { manifest } }) => ({
    en: `Restore ${manifest.cluster.name} into ${cluster.name}`,
    zh: `将 ${manifest.cluster.name} 恢复到 ${cluster.name}`,
  }),
  gatherFacts,
  validate(it) {
    const { manifest, serverVersion, live, leftOut } = it.facts;
    const versions = versionFindings(manifest.serverVersion, serverVersion, Boolean(manifest.settingsFile));
    if (versions.some(forbids)) return versions;
    return [
      ...versions,
      ...leftOutFindings(leftOut),
      ...targetWrites(it.facts.writtenOnTarget),
      ...staleFindings(live?.written),
      ...accountClashes(live ? [...live.users, ...live.groups] : []),
      ...tableRestore.validate(asRestore(it)),
    ];
  },
  plan: (it) => tableRestore.plan(asRestore(it)),
  prerequisites: (it) => tableRestore.prerequisites?.(asRestore(it)),
  show: (it) => tableRestore.show?.(asRestore(it)),
  async record(tx, { input, facts: { backupRunId, live, leftOut, versions } }, run) {
    await tx.serverMove.updateMany({
      where: { clusterId: input.sourceClusterId, backupRunId },
      data: {
        restoreRunId: run.id,
        // A table that was left out must not match an older copy in the cluster.
        versions: json(
          versions.map((table) => (leftOut.includes(table.name) ? { name: table.name } : table)),
        ),
        keptUsers: live?.users ?? [],
        comparison: Prisma.DbNull,
      },
    });
  },
};
