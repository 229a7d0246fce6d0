import 'server-only';
import type { DataState } from '@/lib/cluster/backup-files/data-state';
import { clusterFactsChanged } from '@/lib/cluster/records/changes';
import { misnamedIn } from '@/lib/cluster/records/reported-versions';
import { recordRolledBack } from '@/lib/cluster/revisions/rolled-back';
import { AppError } from '@/lib/core/errors/errors';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Prisma, Upgrade } from '@/lib/platform/db/generated/client';
import { overStates } from '@/lib/platform/db/upgrade-states';
import { type Position, position } from '@/lib/runs/order';
import type { DescribeResult } from '@/lib/runs/result';
import { auditRunEffect, json } from '@/lib/runs/store';
import type { RecordUpgradeArgs } from './args';
import { requireNoneOpen } from './queries';

/** Stores an upgrade with its first run, at that run's position. Throws UPGRADE-OPEN if another browser started one first. */
export async function insertUpgrade(
  tx: Tx,
  runId: string,
  upgrade: Omit<Prisma.UpgradeUncheckedCreateInput, 'runId' | keyof Position>,
): Promise<void> {
  await requireNoneOpen(upgrade.clusterId, tx);
  const first = await tx.run.findUniqueOrThrow({ where: { id: runId }, select: position });
  await tx.upgrade.create({ data: { ...upgrade, runId, ...first } });
}

/** Updates an upgrade with optimistic locking. Throws UPGRADE-CHANGED on a conflict. */
export async function changeUpgrade(
  tx: Tx,
  { id, state, runId, rollbackRunId }: Upgrade,
  data: Prisma.UpgradeUpdateManyMutationInput,
): Promise<void> {
  const { count } = await tx.upgrade.updateMany({ where: { id, state, runId, rollbackRunId }, data });
  if (count === 1) return;
  throw new AppError('UPGRADE-CHANGED', {
    en: 'Another user has just acted on this upgrade, so Deck did not carry out your request.',
    zh: '其他用户刚刚对该升级执行了操作，因此 Deck 未执行您的请求。',
    remedy: { en: 'Check the current state of the upgrade.', zh: '请先查看升级的当前状态。' },
  });
}

/** Stores the data state before the stop or after verification. The first "before" state wins, because a later one may include the new version's writes. */
export async function noteDataState(
  upgradeId: string,
  when: 'before' | 'after',
  state: DataState & { readable?: string[] },
): Promise<void> {
  const found = await db().upgrade.findUniqueOrThrow({ where: { id: upgradeId } });
  if (when === 'before' && found.dataBefore !== null) return;
  const data = when === 'before' ? { dataBefore: json(state) } : { dataAfter: json(state) };
  await db().upgrade.update({ where: { id: upgradeId }, data });
}

/** Returns the tables that were readable before the first stop; undefined if not recorded. */
export async function readableBefore(upgradeId: string): Promise<string[] | undefined> {
  const found = await db().upgrade.findUnique({ where: { id: upgradeId }, select: { dataBefore: true } });
  return (found?.dataBefore as { readable?: string[] } | null | undefined)?.readable;
}

/** Records the config files that a rollback has put back as a revision. */
export async function recordPutBack(runId: string, upgradeId: string): Promise<void> {
  const { clusterId, createdAt } = await db().upgrade.findUniqueOrThrow({ where: { id: upgradeId } });
  await recordRolledBack(clusterId, runId, createdAt);
}

/** Updates the upgrade and the cluster when a run reaches this state, with the audit row in the same transaction. */
export async function recordState(
  runId: string,
  { upgradeId, state, packageId }: RecordUpgradeArgs,
): Promise<void> {
  if (state === 'rolling-back') {
    await db().upgrade.update({ where: { id: upgradeId }, data: { state } });
    return;
  }
  const clusterId = await db().$transaction(async (tx) => {
    const ended = overStates.includes(state) ? { endedAt: new Date() } : {};
    const upgrade = await tx.upgrade.update({ where: { id: upgradeId }, data: { state, ...ended } });
    const { fromVersion: from, toVersion: to } = upgrade;
    const now =
      state === 'verify-needed'
        ? upgrade.toPackageId
        : state === 'rolled-back'
          ? upgrade.fromPackageId
          : packageId;
    await tx.cluster.update({
      where: { id: upgrade.clusterId },
      data: { ...(now !== undefined && { packageId: now }), revision: { increment: 1 } },
    });
    const verb = state === 'verify-needed' ? 'verified' : state;
    await auditRunEffect(tx, runId, `upgrade.${verb}`, { upgradeId, from, to });
    return upgrade.clusterId;
  });
  clusterFactsChanged(clusterId);
}

export const describeUpgrade: DescribeResult = async ({ id, clusterId }) => {
  const found = await db().upgrade.findFirst({
    where: { clusterId, OR: [{ runId: id }, { rollbackRunId: id }] },
    select: { runId: true, fromVersion: true, toVersion: true },
  });
  if (!found) return undefined;
  const { fromVersion: old, toVersion: next } = found;
  return {
    ...(found.runId === id && (await misnamedIn(clusterId, next))),
    text:
      found.runId === id
        ? {
            en: `Deck upgraded DolphinDB from ${old} to ${next}.`,
            zh: `DolphinDB 已从 ${old} 升级到 ${next}。`,
          }
        : { en: `Deck rolled DolphinDB back to ${old}.`, zh: `DolphinDB 已回退到 ${old}。` },
  };
};
