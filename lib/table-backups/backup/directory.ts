import 'server-only';
import { posix } from 'node:path';
import { isAppError } from '@/lib/core/errors/errors';
import { isSshFailure } from '@/lib/core/errors/host-failures';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import type { Directory } from '@/lib/table-backups/restore-points/directory';
import { claimDirectory, requireDirectory } from '@/lib/table-backups/restore-points/identity';
import type { NewRestorePoint } from './args';

const parentOf = ({ node, root }: NewRestorePoint): Directory => ({
  hostId: node.hostId,
  directory: posix.dirname(root),
});

/** Throws BACKUP-DIRECTORY-CHANGED. A rehearsal has no policy, and its scratch directory gets no identity. */
export async function claimRoot(ctx: ActionContext, target: NewRestorePoint): Promise<void> {
  const id = posix.basename(target.root);
  if ((await db().backupPolicy.count({ where: { id } })) > 0)
    await claimDirectory(ctx, parentOf(target), { writerId: id });
}

/** A backup outlasts a restart of its host, after which the disk may not be mounted. Throws BACKUP-DIRECTORY-CHANGED. */
export function requireRoot(ctx: ActionContext, target: NewRestorePoint): Promise<void> {
  const check = (): Promise<void> => requireDirectory(ctx, parentOf(target));
  return check().catch((error: unknown) => {
    // The connection may be from before the restart.
    if (!isAppError(error) || !isSshFailure(error.code)) throw error;
    return check();
  });
}
