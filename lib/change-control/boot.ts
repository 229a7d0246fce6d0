import 'server-only';
import { registerChangeLock } from '@/lib/core/access/change-lock';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { registerGuard } from '@/lib/runs/guards';
import { directChangeLock } from './direct-changes';
import { changeControl } from './held-runs';
import { resumeHeldRuns } from './resume-held';
import { processRequests } from './scheduler';

const TICK_MS = 5000;

/** Enforces change control and starts scheduled runs. Call once at boot, before anything can create a run. */
export function startChangeControl(): void {
  registerGuard(changeControl);
  registerChangeLock(directChangeLock);
  startJob({
    name: 'change-requests',
    title: { en: 'Start scheduled runs', zh: '启动定时任务' },
    firstMs: TICK_MS,
    everyMs: TICK_MS,
    run: async (round) => {
      await Promise.all([processRequests(), resumeHeldRuns()].map((work) => round.waitBriefly(work)));
    },
  });
}
