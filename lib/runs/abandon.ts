// A user can give up a run that has stopped. Deck then no longer asks for it to be finished.
import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Run } from '@/lib/platform/db/generated/client';
import { runNotFound } from './conflict';
import { emitRunEvent } from './events';
import { noteGivenUp } from './guards';
import { policyOf } from './policy';
import { auditRun } from './store';

type Stopped = Pick<Run, 'kind' | 'status' | 'cancelRequestedAt'>;

const ENDINGS = ['failed', 'interrupted'];

/** The run keeps its status, and a resume removes the mark. */
export const isAbandoned = ({ status, cancelRequestedAt }: Omit<Stopped, 'kind'>): boolean =>
  ENDINGS.includes(status) && cancelRequestedAt !== null;

/** An upgrade is rolled back or closed instead, and a backup or a check leaves nothing to finish. */
export const mayAbandon = (run: Stopped): boolean =>
  ENDINGS.includes(run.status) &&
  !isAbandoned(run) &&
  policyOf(run.kind).effect !== 'none' &&
  !policyOf(run.kind).hasOwnRecord;

/** Changes nothing on the cluster. Throws RUN-NOT-ABANDONABLE and NOT-FOUND. */
export async function abandonRun({ runId, actor }: { runId: string; actor: Actor }): Promise<void> {
  await db().$transaction(async (tx) => {
    const run = await tx.run.findUnique({ where: { id: runId }, omit: { plan: true } });
    if (!run) throw runNotFound();
    if (!mayAbandon(run))
      throw new AppError('RUN-NOT-ABANDONABLE', {
        en: 'You can abandon only a failed or interrupted run that was changing the cluster, and only once.',
        zh: '只能放弃变更集群时失败或被中断的任务，且只需放弃一次。',
        remedy: {
          en: 'Cancel a run that is active or paused. Roll back or close an upgrade on the Maintenance → Upgrade page.',
          zh: '执行中或已暂停的任务请直接取消；升级请在“运维 → 升级”页回退或强制结束。',
          targets: ['page upgrade'],
        },
      });
    const data = { cancelRequestedAt: new Date(), cancelRequestedBy: actor.userName };
    await tx.run.update({ where: { id: runId }, data });
    await auditRun(tx, runId, { action: 'run.abandon' }, actor);
    await noteGivenUp(tx, runId, actor);
  });
  emitRunEvent({ runId, what: 'changed' });
}
