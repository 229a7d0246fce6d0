// A cluster can come back without a run, such as after an interrupted restore or a start by hand.
import 'server-only';
import type { AppError } from '@/lib/core/errors/errors';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { blockingRuns } from '@/lib/runs/transitions';
import { debts, settleEarlier } from './owed';
import { warningOf } from './withdraw-again';

const TICK_MS = 10_000;
/** Each attempt that fails adds audit entries. */
const RETRY_MS = 120_000;

const owing = sharedValue('owed-access', async () => (await debts()).map(({ clusterId }) => clusterId));

/** Returns one round of the job. It throws RESTORE-ACCOUNTS-OPEN for as long as some access is left. */
export function withdrawalRound(withLeader: () => string[]): () => Promise<void> {
  const failures = new Map<string, { until: number; error: AppError }>();
  return async () => {
    const all = await owing();
    const due = withLeader().filter((id) => all.includes(id));
    for (const clusterId of due) {
      if (performance.now() < (failures.get(clusterId)?.until ?? 0)) continue;
      if (await db().run.count({ where: { clusterId, ...blockingRuns } })) continue;
      const open = await settleEarlier({ clusterId, log: () => {} });
      const error = warningOf(open.filter(({ isFinal }) => !isFinal));
      if (error) failures.set(clusterId, { until: performance.now() + RETRY_MS, error });
      else failures.delete(clusterId);
    }
    const [failure] = due.flatMap((id) => failures.get(id) ?? []);
    if (failure) throw failure.error;
  };
}

export function startWithdrawalJob(withLeader: () => string[]): void {
  startJob({
    name: 'withdraw-access',
    title: { en: 'Withdraw access after an unfinished restore', zh: '恢复未完成时再次收回访问权限' },
    firstMs: TICK_MS,
    everyMs: TICK_MS,
    run: withdrawalRound(withLeader),
  });
}
