import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { emitRunEvent } from './events';
import { getRunView } from './queries';
import { auditRun, moveRun } from './store';
import type { PauseRequest } from './view';

interface PauseRequestInput {
  runId: string;
  /** null withdraws an earlier request. */
  request: PauseRequest | null;
  actor: Actor;
}

/** Requests or withdraws a pause or cancel at the run's next boundary, without interrupting any step. Throws RUN-NO-PAUSE if no boundary is ahead, NOT-FOUND. */
export async function requestPause({ runId, request, actor }: PauseRequestInput): Promise<void> {
  const { canWish, status } = await getRunView(runId);
  if (!canWish) throw status === 'paused' ? alreadyPaused() : noPausePoint();
  const data = { wish: request, wishBy: request && actor.userName };
  const noted = await db().$transaction(async (tx) => {
    const where = { id: runId, status: { in: ['queued', 'running'] } };
    if ((await tx.run.updateMany({ where, data })).count === 0) return false;
    await auditRun(tx, runId, { action: request ? `run.ask-${request}` : 'run.ask-nothing' }, actor);
    return true;
  });
  if (!noted) throw noPausePoint();
  emitRunEvent({ runId, what: 'changed' });
}

/** Returns the pause or cancel request for the boundary that a run has reached. */
export async function takePauseRequest(runId: string): Promise<PauseRequest | undefined> {
  const run = await db().run.findUnique({ where: { id: runId }, select: { wish: true, wishBy: true } });
  if (run?.wish === 'cancel')
    await moveRun(db(), runId, 'cancelling', {
      cancelRequestedAt: new Date(),
      cancelRequestedBy: run.wishBy,
    });
  return (run?.wish as PauseRequest | null) ?? undefined;
}

function noPausePoint(): AppError {
  return new AppError('RUN-NO-PAUSE', {
    en: 'This run has no point ahead at which it can be paused.',
    zh: '该任务之后没有可以暂停的位置。',
  });
}

function alreadyPaused(): AppError {
  return new AppError('RUN-NO-PAUSE', {
    en: 'This run is already paused.',
    zh: '该任务已经暂停。',
    remedy: { en: 'Resume it or cancel it.', zh: '请继续或取消该任务。' },
  });
}
