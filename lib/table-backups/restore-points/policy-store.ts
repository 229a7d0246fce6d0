import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import { activeStatuses } from '@/lib/runs/transitions';
import { savedPolicy } from './saved-policy';
import { nextOccurrence } from './schedule';
import type { Policy } from './store';

// Writes that change control has already allowed. Users' changes come through lib/table-backups/policies/policies.ts.

/** What a user sets in a policy. Empty schedules and an empty target mean none. */
export type PolicyFields = ReturnType<typeof fieldsOf>;

export function fieldsOf(policy: Policy) {
  const { name, enabled, selection, includeSettings, nodeAlias, directory, timeZone } = policy;
  const { keepDaily, keepWeekly, keepMonthly } = policy;
  return {
    name,
    enabled,
    selection,
    includeSettings,
    nodeAlias,
    directory,
    timeZone,
    keepDaily,
    keepWeekly,
    keepMonthly,
    cron: policy.cron ?? '',
    drillCron: policy.drillCron ?? '',
    offsiteTargetId: policy.offsiteTargetId ?? '',
  };
}

export const invalidPolicy = (fields: Record<string, Text>): AppError =>
  new AppError('BACKUP-POLICY-INVALID', {
    en: 'The policy was not saved. Correct the invalid fields.',
    zh: '策略未保存，请修正无效的字段。',
    fields,
  });

/** A schedule that has not changed keeps its next time, so that saving never skips a backup that is due. */
function scheduleColumns(input: PolicyFields, before: Policy | undefined, now: Date) {
  const cron = input.cron || null;
  const drillCron = input.drillCron || null;
  const sameClock = before?.enabled === input.enabled && before.timeZone === input.timeZone;
  const next = (schedule: string | null) =>
    input.enabled ? nextOccurrence(schedule, input.timeZone, now) : null;
  const newBackups = !sameClock || before.cron !== cron;
  const newDrills = !sameClock || before.drillCron !== drillCron;
  return {
    cron,
    drillCron,
    ...(newBackups && { nextBackupAt: next(cron) }),
    ...(newDrills && { nextDrillAt: next(drillCron) }),
    ...((newBackups || newDrills) && { scheduledSince: now }),
  };
}

const withCluster = { cluster: { select: { name: true } } } as const;

/** Returns `savedPolicy` with the name that its off-site target has now. */
export async function shownPolicy(tx: Tx, fields: PolicyFields): Promise<ReturnType<typeof savedPolicy>> {
  return savedPolicy(fields, await tx.offsiteTarget.findMany({ where: { id: fields.offsiteTargetId } }));
}

/** Creates a policy, or changes `before`, and returns its id. */
export async function storePolicy(
  tx: Tx,
  { clusterId, before }: { clusterId: string; before?: Policy },
  input: PolicyFields,
  actor: Actor,
): Promise<string> {
  const data = {
    ...input,
    selection: json(input.selection),
    offsiteTargetId: input.offsiteTargetId || null,
    ...scheduleColumns(input, before, new Date()),
  };
  const { id, cluster } = before
    ? await tx.backupPolicy.update({ where: { id: before.id }, data, include: withCluster })
    : await tx.backupPolicy.create({
        data: { ...data, clusterId, createdBy: actor.userName },
        include: withCluster,
      });
  await writeAudit(tx, actor, {
    action: before ? 'backup-policy.update' : 'backup-policy.create',
    ...about('cluster', clusterId, cluster.name),
    details: { policy: input.name },
    change: {
      before: before && (await shownPolicy(tx, fieldsOf(before))),
      after: await shownPolicy(tx, input),
    },
  });
  return id;
}

/** Throws BACKUP-POLICY-BUSY. */
export async function removePolicy(tx: Tx, policy: Policy, actor: Actor): Promise<void> {
  const { id, clusterId } = policy;
  const { name, lastRunId, cluster } = await tx.backupPolicy.delete({ where: { id }, include: withCluster });
  if ((await tx.run.count({ where: { id: lastRunId ?? '', status: { in: activeStatuses } } })) > 0) {
    throw new AppError('BACKUP-POLICY-BUSY', {
      en: 'This policy is running a backup. Wait for the backup to finish, or cancel it.',
      zh: '该策略的备份正在执行，请等待其结束或取消该任务。',
    });
  }
  await writeAudit(tx, actor, {
    action: 'backup-policy.delete',
    ...about('cluster', clusterId, cluster.name),
    details: { policy: name },
    change: { before: await shownPolicy(tx, fieldsOf(policy)), after: null },
  });
}
