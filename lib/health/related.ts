const DOWN = ['host-unreachable', 'node-down', 'node-stopped'];

/** Problems that restate or follow from another one. They become evidence of the first that is present. */
export const PART_OF: Record<string, string[]> = {
  'quorum-at-risk': DOWN,
  'no-leader': ['quorum-lost'],
  'read-failed': ['databases-missing', 'peer-unreachable'],
  'write-failed': ['directory-unwritable', 'peer-unreachable'],
  'stream-backlog': ['stream-stuck'],
  'stream-queue-full': ['stream-stuck'],
  'restore-drill-overdue': ['restore-drill-failed'],
  'backup-blocked': ['table-backup-failed'],
  'database-unprotected': ['no-backup-policy'],
  'replica-recovering': ['replica-damaged'],
  'run-failed': ['upgrade-unfinished'],
  'INSPECT-DISK-FILLING': ['disk-low'],
  'H-DSK-02': ['directory-unwritable'],
  'CONTAINER-COMPOSE': ['start-at-risk'],
  'V-FIL-01': ['start-at-risk'],
  'V-FIL-06': ['config-drift'],
  'V-NET-10': ['clock-skew'],
};

/** Returns whether a subject stands for another problem that an entry includes. */
export const isIncluded = (subject: string): boolean => Object.hasOwn(PART_OF, subject.split(' ')[0] ?? '');
