// A run that is resumed after its draft was edited would deploy one cluster, and record another.
import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Tx } from '@/lib/platform/db/client';
import type { RunGuard } from '@/lib/runs/guards';
import { resumableStatuses } from '@/lib/runs/transitions';

const name = 'draft-edited';

/** Call it in the transaction that changes what a draft deploys. */
export async function outdateRuns(tx: Tx, clusterId: string): Promise<void> {
  const runs = await tx.run.findMany({
    where: { clusterId, kind: 'deploy', status: { in: resumableStatuses }, observations: { none: { name } } },
    select: { id: true },
  });
  for (const { id: runId } of runs) await tx.runObservation.create({ data: { runId, name, value: {} } });
}

export const editedDraftGuard: RunGuard = {
  name: 'edited-draft',
  async beforeResume(tx, runId) {
    if ((await tx.runObservation.count({ where: { runId, name } })) === 0) return;
    throw new AppError('DEPLOY-DRAFT-EDITED', {
      en: 'This run cannot be resumed, because the draft has been edited since it started.',
      zh: '该任务开始之后草稿已被修改，因此无法继续执行。',
      remedy: {
        en: 'Deploy the draft again. Deck first clears up whatever this run has left that no longer fits.',
        zh: '请重新部署该草稿。Deck 会先清理此任务留下的、与新草稿不符的内容。',
        targets: ['operation deploy'],
      },
    });
  },
};
