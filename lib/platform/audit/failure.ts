import { outcomeAfter } from '@/lib/core/access/change-lock';
import { toAppError } from '@/lib/core/errors/errors';
import type { AuditRecord } from './write';

/** Returns the entry of a change that ended in this error. It has only the code, because a server's message can quote a script. */
export const failedWith = (record: AuditRecord, error: unknown): AuditRecord => ({
  ...record,
  outcome: outcomeAfter(error),
  details: { ...record.details, code: toAppError(error).code },
});
