import 'server-only';
import { z } from 'zod';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Access } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { requireReach } from '@/lib/operations/review/reach';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { requireSupport } from '@/lib/state/refusals/layout';
import { moveTargets } from '../move/view';
import { invalidPolicy, storePolicy } from '../restore-points/policy-store';
import { policiesOf } from '../restore-points/store';
import { directoryProblem, PolicyInput } from './policy-input';
import { destinationsOf } from './view';

export const MoveInput = z.object({
  targetClusterId: z.string().max(64),
  directory: PolicyInput.shape.directory.optional(),
});
type MoveInput = z.infer<typeof MoveInput> & { clusterId: string };

/** Returns a policy that backs up everything on demand. */
async function movePolicy({ clusterId, directory }: MoveInput): Promise<PolicyInput> {
  const suggested = await destinationsOf(clusterId);
  const taken = new Set((await policiesOf(clusterId)).map(({ name }) => name));
  let name = 'move-to-cluster';
  for (let count = 2; taken.has(name); count++) name = `move-to-cluster-${count}`;
  return {
    name,
    enabled: true,
    selection: [],
    includeSettings: true,
    nodeAlias: suggested.nodes[0]?.alias ?? '',
    directory: directory ?? suggested.directory,
    cron: '',
    timeZone: 'UTC',
    keepDaily: 2,
    keepWeekly: 0,
    keepMonthly: 0,
    drillCron: '',
    offsiteTargetId: '',
  };
}

/** Stores a move and its backup policy. It contacts no server. */
export async function setUpMove(access: Access, input: MoveInput, actor: Actor): Promise<void> {
  const { clusterId, targetClusterId: targetId } = input;
  await requireReach(access, input);
  const source = await resolveCluster(clusterId);
  requireSupport('server-move-backup', source);
  if (!(await moveTargets(access)).some(({ id }) => id === targetId))
    throw new AppError('SERVER-MOVE-TARGET', {
      en: 'The target must be a deployed cluster, not a draft or a standalone server.',
      zh: '迁移目标必须是已部署的集群，不能是草稿或单节点。',
      remedy: {
        en: 'Choose another cluster, or deploy one first.',
        zh: '请选择其他集群，或先部署一个集群。',
      },
    });
  const policy = await movePolicy(input);
  const directory = directoryProblem(policy.directory);
  if (directory) throw invalidPolicy({ directory });
  await db().$transaction(async (tx) => {
    if (await tx.serverMove.count({ where: { clusterId } }))
      throw new AppError('SERVER-MOVE-EXISTS', {
        en: 'This server already has a move.',
        zh: '该单节点已有一个迁移。',
        remedy: { en: 'Continue that move, or close it first.', zh: '请继续该迁移，或先将其关闭。' },
      });
    const policyId = await storePolicy(tx, { clusterId }, policy, actor);
    await tx.serverMove.create({ data: { clusterId, targetId, policyId } });
    await writeAudit(tx, actor, {
      action: 'server-move.create',
      ...about('cluster', clusterId, source.name),
      details: { policy: policy.name },
    });
  });
}
