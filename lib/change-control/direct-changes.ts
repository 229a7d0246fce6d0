import 'server-only';
import { type Access, can } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { UnlockInput } from './policy-schema';
import { freezeOf, isInUse, rulesOf, type StoredRules } from './rules';
import { changeSetting } from './setting-requests';

/** Changes outside runs have no plan to approve or schedule, so they are locked whenever a run would be held back. */
export const locksDirectChanges = (rules: StoredRules): boolean =>
  rules.lockDirect && (rules.approval || freezeOf(rules) !== undefined);

async function beforeChange(
  clusterId: string,
  which: Text = { en: 'the cluster', zh: '集群' },
): Promise<void> {
  const rules = await rulesOf(clusterId);
  if (rules.unlockedUntil || !locksDirectChanges(rules)) return;
  throw new AppError('CHANGE-LOCKED', {
    en: `Deck blocked this action because it would change ${which.en} immediately, with no plan to review first. That cluster’s rules forbid such actions during a change freeze or when changes need a second user’s approval.`,
    zh: `该操作会不经预览立即修改${which.zh}，已被 Deck 阻止。该集群处于变更冻结期或启用了双人审批时，不允许此类操作。`,
    remedy: {
      en: 'An administrator can allow immediate changes to the cluster for one hour: open the cluster’s Maintenance → Change control page, and click “Unlock for one hour”. If the cluster needs approval, a second user must approve the unlock.',
      zh: '管理员可以在集群的“运维 → 变更管控”中点击“解锁一小时”，临时允许此类操作。若已启用双人审批，解锁也需要另一位用户批准。',
      targets: ['POST /clusters/{clusterId}/change-control/unlock reason'],
    },
  });
}

async function beforeHostChange(hostId: string | undefined, access: Access | undefined): Promise<void> {
  const where = hostId === undefined ? {} : { cluster: { hosts: { some: { hostId } } } };
  const policies = await db().changePolicy.findMany({
    where,
    select: { clusterId: true, cluster: { select: { name: true } } },
    orderBy: { clusterId: 'asc' },
  });
  for (const { clusterId, cluster } of policies)
    await beforeChange(
      clusterId,
      access && can(access, 'viewer', clusterId)
        ? { en: `a host of the cluster ${cluster.name}`, zh: `集群 ${cluster.name} 的主机` }
        : { en: 'a host of another cluster', zh: '其他集群的主机' },
    );
}

/** Removing a cluster and taking it over again would drop its rules. */
async function beforeRemove(clusterId: string): Promise<void> {
  if (!isInUse(await rulesOf(clusterId))) return;
  throw new AppError('CHANGE-CONTROLLED', {
    en: 'You cannot remove this cluster from Deck, because the cluster has freeze windows or requires a second user to approve changes.',
    zh: '该集群已设置冻结时段或双人审批，不能从 Deck 中移除。',
    remedy: {
      en: 'Ask an administrator to turn off change control for the cluster first. If the cluster needs approval, a second user must approve that.',
      zh: '请先由管理员关闭该集群的变更管控。若已启用双人审批，关闭也需要另一位用户批准。',
    },
  });
}

const needsApproval = async (clusterId: string) => (await rulesOf(clusterId)).approval;

export const directChangeLock = { beforeChange, beforeHostChange, beforeRemove, needsApproval };

/** Allows changes outside runs for an hour, or locks them again. The caller checks the administrator role. Throws CHANGE-REQUESTED. */
export const unlockDirectChanges = (input: UnlockInput, actor: Actor): Promise<void> =>
  changeSetting({ kind: 'unlock', input }, actor);
