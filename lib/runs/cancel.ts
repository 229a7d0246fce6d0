import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import { runNotFound } from './conflict';
import { abortRun } from './engine';
import { emitRunEvent } from './events';
import { noteGivenUp } from './guards';
import { addStoppedTime } from './stopped-time';
import { auditRun, finishRun, moveRun, moveSteps } from './store';

/** Cancels a queued or paused run at once. For a running one, stops its remote commands and cancels pending steps. Throws RUN-NOT-ACTIVE, NOT-FOUND. */
export async function cancelRun({ runId, actor }: { runId: string; actor: Actor }): Promise<void> {
  if (!(await db().run.findUnique({ where: { id: runId }, select: { id: true } }))) throw runNotFound();
  const reached = await db().$transaction((tx) => requestCancel(tx, runId, actor));
  if (!reached) throw notActive();
  emitRunEvent({ runId, what: 'changed' });
  if (reached === 'cancelling' && !abortRun(runId)) await finishRun(runId, 'interrupted', orphan());
}

async function requestCancel(
  tx: Tx,
  runId: string,
  actor: Actor,
): Promise<'cancelled' | 'cancelling' | undefined> {
  // A cancel replaces an earlier request to pause, which would otherwise stop the resumed run.
  const data = { cancelRequestedAt: new Date(), cancelRequestedBy: actor.userName, wish: null, wishBy: null };
  if (await moveRun(tx, runId, 'cancelling', data)) {
    await auditRun(tx, runId, { action: 'run.cancel' }, actor);
    return 'cancelling';
  }
  const before = await tx.run.findUniqueOrThrow({ where: { id: runId }, omit: { plan: true } });
  const { count } = await tx.run.updateMany({
    where: { id: runId, status: { in: ['queued', 'paused'] } },
    data: { ...data, status: 'cancelled', endedAt: new Date() },
  });
  if (count === 0) return undefined;
  await addStoppedTime(tx, before);
  await moveSteps(tx, { runId }, 'cancelled', { endedAt: new Date() });
  await auditRun(tx, runId, { action: 'run.cancel' }, actor);
  await noteGivenUp(tx, runId, actor);
  return 'cancelled';
}

function notActive(): AppError {
  return new AppError('RUN-NOT-ACTIVE', {
    en: 'This run has already finished or is being cancelled.',
    zh: '该任务已结束或正在取消。',
  });
}

function orphan() {
  return {
    code: 'RUN-INTERRUPTED',
    text: { en: 'The run had already stopped.', zh: '该任务已不在执行中。' },
  };
}
