import { resumeInterruptedBackups, startDueBackups } from './backups';
import { startDueDrills } from './drills';
import { startDueCopies } from './offsite';
import { recomputeSchedules } from './recompute';

/**
 * The scheduler's tasks, run every few seconds in order of priority, because a cluster allows one background run at
 * a time.
 */
export const scheduledTasks: ((now: Date) => Promise<void>)[] = [
  recomputeSchedules,
  resumeInterruptedBackups,
  startDueBackups,
  startDueCopies,
  startDueDrills,
];
