import 'server-only';
import { type Actor, about, writeAudit } from '@/lib/audit/write';
import { resolveCluster } from '@/lib/clusters/resolve-cluster';
import { db } from '@/lib/db/client';
import { Prisma } from '@/lib/db/generated/client';
import { AppError } from '@/lib/errors';
import { dataNodesOf } from '@/lib/operations/table-backup/inventory';
import { nextOccurrence } from '@/lib/restore-points/schedule';
import { getPoint, getPolicy, type Policy } from '@/lib/restore-points/store';
import { isUniqueViolation } from '@/lib/runs/conflict';
import { json } from '@/lib/runs/store';
import { activeStatuses } from '@/lib/runs/transitions';
import type { Text } from '@/lib/text';
import { type PolicyInput, policyProblems } from './policy-input';

const invalid = (fields: Record<string, Text>) =>
  new AppError('BACKUP-POLICY-INVALID', {
    en: 'The policy was not saved. Correct the marked fields.',
    zh: '策略未保存，请修正标出的字段。',
    fields,
  });

/** A schedule that has not changed keeps its next time, so that saving never skips a backup that is due. */
function scheduleColumns(input: PolicyInput, before: Policy | undefined, now: Date) {
  const [cron, drillCron] = [input.cron || null, input.drillCron || null];
  const sameClock = before?.enabled === input.enabled && before.timeZone === input.timeZone;
  const next = (schedule: string | null) =>
    input.enabled ? nextOccurrence(schedule, input.timeZone, now) : null;
  const [newBackups, newDrills] = [
    !sameClock || before.cron !== cron,
    !sameClock || before.drillCron !== drillCron,
  ];
  return {
    cron,
    drillCron,
    ...(newBackups && { nextBackupAt: next(cron), startError: Prisma.DbNull }),
    ...(newDrills && { nextDrillAt: next(drillCron) }),
    ...((newBackups || newDrills) && { scheduledSince: now }),
  };
}

/** Creates a policy, or changes the one with `policyId`, and returns its id. Throws BACKUP-POLICY-INVALID and NOT-FOUND. */
export async function savePolicy(
  { clusterId, policyId }: { clusterId: string; policyId?: string | undefined },
  input: PolicyInput,
  actor: Actor,
): Promise<string> {
  const cluster = await resolveCluster(clusterId);
  const before = policyId === undefined ? undefined : await getPolicy(clusterId, policyId);
  const problems = policyProblems(
    input,
    dataNodesOf(cluster).map(({ alias }) => alias),
  );
  if (Object.keys(problems).length > 0) throw invalid(problems);
  const data = {
    ...input,
    selection: json(input.selection),
    offsiteTargetId: input.offsiteTargetId || null,
    ...scheduleColumns(input, before, new Date()),
  };
  try {
    return await db().$transaction(async (tx) => {
      if (data.offsiteTargetId && !(await tx.offsiteTarget.count({ where: { id: data.offsiteTargetId } })))
        throw invalid({
          offsiteTargetId: { en: 'This off-site target no longer exists.', zh: '该异地存储目标已不存在。' },
        });
      const { id } = before
        ? await tx.backupPolicy.update({ where: { id: before.id }, data })
        : await tx.backupPolicy.create({ data: { ...data, clusterId, createdBy: actor.userName } });
      await writeAudit(tx, actor, {
        action: before ? 'backup-policy.update' : 'backup-policy.create',
        ...about('cluster', clusterId, cluster.name),
        details: { policy: input.name, config: input },
      });
      return id;
    });
  } catch (error) {
    if (!isUniqueViolation(error)) throw error;
    throw invalid({ name: { en: 'Another policy has this name.', zh: '已有同名的策略。' } });
  }
}

/** Deletes a policy. Its restore points stay until a user deletes them. Throws BACKUP-POLICY-BUSY and NOT-FOUND. */
export async function deletePolicy(clusterId: string, policyId: string, actor: Actor): Promise<void> {
  await db().$transaction(async (tx) => {
    const { name, lastRunId, cluster } = await tx.backupPolicy.delete({
      where: { id: policyId, clusterId },
      include: { cluster: { select: { name: true } } },
    });
    if ((await tx.run.count({ where: { id: lastRunId ?? '', status: { in: activeStatuses } } })) > 0) {
      throw new AppError('BACKUP-POLICY-BUSY', {
        en: 'This policy is running a backup. Wait for the backup to finish, or cancel it.',
        zh: '该策略的备份正在执行，请等待其结束或取消该任务。',
      });
    }
    const entry = { ...about('cluster', clusterId, cluster.name), details: { policy: name } };
    await writeAudit(tx, actor, { action: 'backup-policy.delete', ...entry });
  });
}

/** Pins a restore point against retention and deletion, or unpins it. Throws NOT-FOUND. */
export async function pinPoint(
  clusterId: string,
  pointId: string,
  pinned: boolean,
  actor: Actor,
): Promise<void> {
  await getPoint(clusterId, pointId);
  await db().$transaction(async (tx) => {
    const { cluster } = await tx.restorePoint.update({
      where: { id: pointId, status: { not: 'deleting' } },
      data: { pinned },
      select: { cluster: { select: { name: true } } },
    });
    await writeAudit(tx, actor, {
      action: pinned ? 'restore-point.pin' : 'restore-point.unpin',
      ...about('cluster', clusterId, cluster.name),
      details: { point: pointId },
    });
  });
}
