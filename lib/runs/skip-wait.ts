import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { cannotTellKey } from '@/lib/core/findings/cannot-tell-findings';
import { whyRefused } from '@/lib/platform/audit/denied';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { accept } from './accepted';
import { emitRunEvent } from './events';
import { getRunView } from './queries';
import { auditRun, json } from './store';
import { liveWaits, observationName, type StoredWait } from './wait-store';

export interface SkipWaitInput {
  runId: string;
  waitId: string;
  /** The cluster's name, as typed. */
  word: string;
}

const waitOver = (): AppError =>
  new AppError('RUN-WAIT-OVER', {
    en: 'The run is not waiting for this.',
    zh: '该任务当前没有这项等待。',
    remedy: { en: 'Look at the run again to see its current state.', zh: '请重新查看任务的当前状态。' },
  });

const notTyped = (name: string): AppError =>
  new AppError('RUN-WAIT-UNCONFIRMED', {
    en: 'Continuing without this wait needs a typed confirmation.',
    zh: '跳过这项等待需要输入确认文字。',
    remedy: { en: `Confirm with the cluster’s name, ${name}.`, zh: `请输入集群名称 ${name} 以确认。` },
  });

/**
 * Ends a wait in progress, or lets the next resume pass one that failed. The caller checks the administrator role and
 * the lock on direct changes. Throws RUN-WAIT-OVER, RUN-WAIT-UNCONFIRMED and NOT-FOUND.
 */
export async function skipWait({ runId, waitId, word }: SkipWaitInput, actor: Actor): Promise<void> {
  const { waits = [], clusterName, attempt, status } = await getRunView(runId);
  const wait = waits.find(({ id, state }) => id === waitId && state !== 'skipped');
  if (!wait) throw waitOver();
  const details = { what: wait.what, risk: wait.risk, seen: wait.seen, check: wait.check };
  if (word !== clusterName) {
    const refused = notTyped(clusterName);
    const why = { ...details, ...whyRefused(refused) };
    await auditRun(db(), runId, { action: 'run.skip-wait', outcome: 'refused', details: why }, actor);
    throw refused;
  }
  const afterFailure = wait.state === 'failed';
  const skip: StoredWait = {
    view: { ...wait, state: 'skipped', skippedBy: actor.userName },
    attempt: afterFailure ? attempt + 1 : attempt,
    afterFailure,
  };
  const row = { runId, name: observationName(skip) };
  await db().$transaction(async (tx) => {
    const isCurrent = (await tx.run.count({ where: { id: runId, attempt, status } })) > 0;
    if (!isCurrent || (await tx.runObservation.count({ where: row })) > 0) throw waitOver();
    await tx.runObservation.create({ data: { ...row, value: json(skip) } });
    if (wait.check) await accept(runId, [cannotTellKey(wait.check)], tx);
    await auditRun(tx, runId, { action: 'run.skip-wait', details }, actor);
  });
  for (const live of liveWaits()) if (live.runId === runId && live.view.id === waitId) live.skip();
  emitRunEvent({ runId, what: 'changed' });
}
