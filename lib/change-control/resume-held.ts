// Resumes the runs that a freeze has held, in the name of the users who requested them.
import 'server-only';
import { AppError, isDatabaseCode, toAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { joinTexts } from '@/lib/core/text';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Run } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { runError } from '@/lib/runs/error-view';
import { emitRunEvent } from '@/lib/runs/events';
import { observation } from '@/lib/runs/observations';
import { json, requesterOf } from '@/lib/runs/store';
import { blockingRuns } from '@/lib/runs/transitions';
import type { RunError } from '@/lib/runs/view';
import { approvalNeeded, rightsLost } from './errors';
import { HELD, REQUESTER } from './held-runs';
import { withRole } from './rights';
import { freezeOf, rulesOf } from './rules';
import { resumeOperation } from './start';
import { openStates } from './store';

type HeldRun = Omit<Run, 'plan'>;

const PASSING = ['RUN-ACTIVE', 'CHANGE-FROZEN', 'RUN-NOT-RESUMABLE'];

const resuming = () => singleton('held-runs-resuming', () => new Set<string>());

const heldRuns = sharedValue('held-runs', async (): Promise<HeldRun[]> => {
  const paused = await db().run.findMany({
    where: { status: 'paused' },
    omit: { plan: true },
    orderBy: { id: 'asc' },
  });
  return paused.filter(({ error }) => (error as RunError | null)?.code === HELD);
});

/** The run's new reason raises its alert, and ends the attempts. */
async function giveUp({ id, attempt }: HeldRun, cause: AppError): Promise<void> {
  const intro = {
    en: 'The freeze has ended, but Deck did not resume this run.',
    zh: '冻结期已结束，但 Deck 未继续该任务。',
  };
  const reason = new AppError('RUN-NOT-RESUMED', {
    ...joinTexts(intro, cause.text),
    remedy: {
      en: 'Resume the run yourself. Its review shows what stands in the way.',
      zh: '请手动继续该任务，预览时会显示具体原因。',
    },
  });
  const error = json(runError(reason, (text) => text));
  await db().run.updateMany({ where: { id, attempt, status: 'paused' }, data: { error } });
  emitRunEvent({ runId: id, what: 'changed' });
}

/** A token may have fewer rights than its owner, and may have been revoked since. */
async function requester(run: HeldRun): Promise<Actor | undefined> {
  const by = await observation<Actor>(run.id, REQUESTER);
  return withRole(by ?? requesterOf(run), run.clusterId, 'operator');
}

async function resumeIfDue(run: HeldRun): Promise<void> {
  const { id: runId, clusterId } = run;
  if (freezeOf(await rulesOf(clusterId)) || (await isHeld('resume', runId))) return;
  if ((await db().run.count({ where: { clusterId, ...blockingRuns } })) > 0) return;
  // A user has chosen a time of their own.
  if (
    (await db().changeRequest.count({
      where: { clusterId, operation: 'resume', state: { in: openStates } },
    })) > 0
  )
    return;
  try {
    const actor = await requester(run);
    if (!actor) throw rightsLost(run.requestedBy);
    if ((await resumeOperation({ runId }, actor)).state === 'waiting') throw approvalNeeded();
  } catch (thrown) {
    const error = toAppError(thrown);
    if (!PASSING.includes(error.code) && !isDatabaseCode(error.code)) await giveUp(run, error);
  }
}

export async function resumeHeldRuns(): Promise<void> {
  const due = (await heldRuns()).filter(({ id }) => !resuming().has(id));
  for (const { id } of due) resuming().add(id);
  await Promise.all(due.map((run) => resumeIfDue(run).finally(() => resuming().delete(run.id))));
}
