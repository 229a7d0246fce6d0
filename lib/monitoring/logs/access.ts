import 'server-only';
import { requireAllScripts, seesAllScripts } from '@/lib/cluster/records/query-access';
import type { RoleName } from '@/lib/core/access/roles';
import type { Clean } from './clean';
import { withoutScripts } from './scripts';
import type { LogKind } from './types';

/**
 * Returns the function that hides what this role may not read in a log. The job log consists of users' scripts, so it
 * throws AUTH-FORBIDDEN instead.
 */
export async function admitToLog(clusterId: string, kind: LogKind, role: RoleName): Promise<Clean> {
  if (kind === 'job') await requireAllScripts(clusterId, role);
  return (await seesAllScripts(clusterId, role)) ? String : withoutScripts;
}
