import 'server-only';
import { db } from '@/lib/platform/db/client';
import { isExecuting } from './engine';
import { auditRun, json, moveRun, moveSteps } from './store';
import { activeStatuses } from './transitions';
import type { RunError } from './view';

const interrupted: RunError = {
  code: 'RUN-INTERRUPTED',
  text: { en: 'Deck stopped while this run was in progress.', zh: '任务执行期间 Deck 进程终止。' },
  remedy: {
    en: 'Resume the run. Deck skips the completed steps and checks whether each remaining step is still needed before running it.',
    zh: '请继续执行该任务。Deck 会跳过已完成的步骤，其余步骤会先检查是否仍有必要，再执行。',
  },
};

/** Marks the active runs that no process executes any more as interrupted, each with an audit row; returns their ids. Run at boot, before the engine. */
export async function reconcileRuns(): Promise<string[]> {
  const active = await db().run.findMany({ where: { status: { in: activeStatuses } }, select: { id: true } });
  const orphans = active.map((run) => run.id).filter((id) => !isExecuting(id));
  const marked: string[] = [];
  for (const id of orphans) if (await markInterrupted(id)) marked.push(id);
  return marked;
}

function markInterrupted(runId: string): Promise<boolean> {
  const endedAt = new Date();
  return db().$transaction(async (tx) => {
    if (!(await moveRun(tx, runId, 'interrupted', { endedAt, error: json(interrupted) }))) return false;
    await moveSteps(tx, { runId }, 'interrupted', { endedAt });
    await auditRun(tx, runId, { action: 'run.interrupted', outcome: 'failed' }, { userName: 'system' });
    return true;
  });
}
