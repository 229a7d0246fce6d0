import { resumeInterruptedBackups, startDueBackups } from './backups';
import { startDueDrills } from './drills';
import { startDueCopies } from './offsite';

/** What the scheduler does every few seconds, in order of priority: a cluster takes one background run at a time. */
export const duties: ((now: Date) => Promise<void>)[] = [
  resumeInterruptedBackups,
  startDueBackups,
  startDueCopies,
  startDueDrills,
];
