import { resumeInterruptedBackups, startDueBackups } from './backups';
import { startDueDrills } from './drills';
import { startDueCopies } from './offsite';

/**
 * The scheduler's tasks, run every few seconds in order of priority, because a cluster allows one background run at
 * a time.
 */
export const scheduledTasks: ((now: Date) => Promise<void>)[] = [
  resumeInterruptedBackups,
  startDueBackups,
  startDueCopies,
  startDueDrills,
];
