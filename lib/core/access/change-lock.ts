import { isAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import type { Access } from './access';

/** Change control's checks for changes outside runs. Each throws an AppError to block the change. */
interface ChangeLock {
  /** Before a change to a cluster, such as a script or a new account. */
  beforeChange(clusterId: string): Promise<void>;
  /** Before a change to a host, which concerns every cluster on it. Without a host, it concerns all clusters. */
  beforeHostChange(hostId: string | undefined, access: Access | undefined): Promise<void>;
  /** Before a cluster is removed from Deck. */
  beforeRemove(clusterId: string): Promise<void>;
  /** Returns whether a second user must approve changes to the cluster. Does not throw. */
  needsApproval(clusterId: string): Promise<boolean>;
}

const slot = () => singleton<{ lock?: ChangeLock }>('change-lock', () => ({}));

export function registerChangeLock(lock: ChangeLock): void {
  slot().lock = lock;
}

/** Returns the checks for code that cannot import change control. Undefined in a process that does not serve users. */
export const changeLock = (): ChangeLock | undefined => slot().lock;

/** Returns the audit outcome of a change that threw. */
export const outcomeAfter = (error: unknown): 'refused' | 'failed' =>
  isAppError(error) && error.code === 'CHANGE-LOCKED' ? 'refused' : 'failed';
