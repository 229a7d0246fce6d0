import type { AuditAction } from './sentences';
import { scheduleActor } from './write';

/** Listed one by one, so that a new action is shown until someone decides that it is routine. */
const ROUTINE: AuditAction[] = [
  'backup.copy',
  'backup.take',
  'backup.verify',
  'cluster.update-boot-list',
  'health-report.create',
  'offsite-copy.create',
  'restore-point.create',
  'run.create',
  'run.succeeded',
];

/** A Prisma filter for the routine work that Deck did by itself, and that has not failed. */
export const HOUSEKEEPING = {
  userId: null,
  userName: { in: [scheduleActor.userName, 'system'] },
  action: { in: ROUTINE },
  OR: [{ outcome: 'ok' }, { action: 'run.create', outcome: 'begun' }],
};
