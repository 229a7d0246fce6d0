// A freeze can pause a running operation before its next stop. Deck resumes the run when the freeze has ended.
import 'server-only';
import { requestOf } from '@/lib/cluster/observe/planned';
import { recordedLayout } from '@/lib/cluster/observe/recorded';
import { AppError } from '@/lib/core/errors/errors';
import { zoned } from '@/lib/core/format/zones';
import { db, type Tx } from '@/lib/platform/db/client';
import { runError } from '@/lib/runs/error-view';
import { takesDown } from '@/lib/runs/footprint';
import type { NextDowntime, RunGuard } from '@/lib/runs/guards';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { json } from '@/lib/runs/store';
import { resumedBy, superseded, supersededBy, waitingRuns } from '@/lib/runs/superseded';
import type { RunError } from '@/lib/runs/view';
import type { RunKind } from '@/lib/state/operation-table';
import { holding } from './calendar';
import { recordEvent } from './events';
import { changeGuard, overriddenFreeze } from './guard';
import { identityOf } from './rights';
import { freezeOf, rulesOf } from './rules';
import { closeRequest, openStates } from './store';

export const HELD = 'RUN-HELD-BY-FREEZE';
/** The name under which a run keeps who last started or resumed it. */
export const REQUESTER = 'requester';

/** Deck advises these for a fault, or they undo a change that has gone wrong. */
const REPAIRS: string[] = [
  'start',
  'stop',
  'restart',
  'maintenance-leave',
  'rebuild-host',
  'recover-controller',
  'restore',
  'upgrade-rollback',
  'revert-plugin',
  'container-repair',
  'destroy-revert',
] satisfies RunKind[];

/** Returns whether a freeze may hold a plan. */
export async function mayBeHeld(clusterId: string, plan: Plan): Promise<boolean> {
  if (plan.kind !== 'setup') return !REPAIRS.includes(plan.kind);
  const { hosts } = await recordedLayout(clusterId);
  const { undoes, finishes } = requestOf(hosts, plan).input;
  return undoes === undefined && finishes === undefined && !hosts.some(({ declaredLost }) => declaredLost);
}

/** Returns the reason to pause if a freeze holds the run, and tells the channels. */
async function holdForFreeze({ clusterId, runId, plan }: NextDowntime): Promise<AppError | undefined> {
  const rules = await rulesOf(clusterId);
  if (!freezeOf(holding(rules)) || !(await mayBeHeld(clusterId, plan))) return undefined;
  if (await overriddenFreeze(db(), clusterId, runId, 'running')) return undefined;
  const to = freezeOf(rules)?.to;
  const details = { runId, title: plan.title, until: to ? new Date(to) : undefined };
  await db().$transaction((tx) =>
    recordEvent(tx, { userName: 'system' }, { action: 'change.hold', clusterId, details }),
  );
  const end = to && zoned(to, rules.timeZone);
  return new AppError('RUN-HELD-BY-FREEZE', {
    en: `A change freeze holds this run before its next stop. It has no node stopped. Deck resumes it when the freeze ends${end ? `, at ${end}` : ''}.`,
    zh: `该任务因变更冻结暂停在下一次停止节点之前，目前没有节点被它停止。冻结期结束后${end ? `（${end}）` : ''} Deck 会自动继续。`,
    remedy: {
      en: 'To continue now, an administrator can resume the run and override the freeze. Cancel the run if Deck should not resume it.',
      zh: '如需立即继续，管理员可在继续任务时强制执行。若不希望自动继续，请取消该任务。',
    },
  });
}

/** Takes back Deck's promises to resume the runs that a new run has ended. */
async function closeSuperseded(tx: Tx, clusterId: string): Promise<void> {
  for (const { run, requests } of await waitingRuns(clusterId, tx)) {
    const reason = (run.error as RunError | null)?.code;
    const isPromised = run.status === 'paused' && (reason === HELD || reason === 'RUN-AWAITS-GO-AHEAD');
    const newer = (isPromised || requests.length > 0) && (await supersededBy(run, tx));
    if (!newer) continue;
    const error = superseded(newer);
    for (const row of requests) await closeRequest(row, { state: 'blocked', error }, tx);
    if (isPromised)
      await tx.run.update({ where: { id: run.id }, data: { error: json(runError(error, (text) => text)) } });
  }
}

/** `changeGuard`, with the holding of runs. */
export const changeControl: RunGuard = {
  ...changeGuard,
  async admit(tx, admission) {
    await changeGuard.admit?.(tx, admission);
    const { clusterId, runId, actor, plan } = admission;
    await closeSuperseded(tx, clusterId);
    if (!planSteps(plan).some(takesDown)) return;
    const value = json(identityOf(actor));
    const where = { runId_name: { runId, name: REQUESTER } };
    await tx.runObservation.upsert({ where, create: { runId, name: REQUESTER, value }, update: { value } });
  },
  holdBack: holdForFreeze,
  async givenUp(tx, runId, by) {
    const open = await tx.changeRequest.findMany({
      where: { operation: 'resume', state: { in: openStates } },
    });
    for (const row of open)
      if (resumedBy(row) === runId) await closeRequest(row, { state: 'withdrawn', by }, tx);
  },
};
