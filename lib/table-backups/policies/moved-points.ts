// Follows restore points whose disk has moved to another path or host.
import 'server-only';
import { posix } from 'node:path';
import { isAppError } from '@/lib/core/errors/errors';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { RestorePoint } from '@/lib/platform/db/generated/client';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { identityOf, setIdentity } from '@/lib/table-backups/restore-points/directories';
import { directoryOf } from '@/lib/table-backups/restore-points/directory';
import { UNDAMAGED } from '@/lib/table-backups/restore-points/evidence';
import { placeKey, placeOf } from '@/lib/table-backups/restore-points/examine';
import { inspectFiles } from '@/lib/table-backups/restore-points/inspect-files';
import { damagedPoint } from '@/lib/table-backups/restore-points/manifest';
import { pointsInUse } from '@/lib/table-backups/restore-points/store';

type Location = Pick<RestorePoint, 'hostId' | 'nodeAlias' | 'path'>;

/** Compares the manifest's hash and the files' sizes. */
async function stateAt(
  conn: HostConnection,
  path: string,
  point: RestorePoint,
): Promise<'lost' | 'partial' | 'whole'> {
  const { unusable, bad } = await inspectFiles(
    conn,
    posix.dirname(path),
    [point],
    {},
    { timeoutMs: 120_000 },
  );
  if (unusable.size > 0) return 'lost';
  return bad.size > 0 ? 'partial' : 'whole';
}

/**
 * Returns whether the files at `path` should replace a restore point's recorded ones. `deadHosts` collects the hosts
 * that did not respond, so that each is tried once. Throws RESTORE-POINT-DAMAGED if they are not that restore point.
 */
export async function hasMoved(
  conn: HostConnection,
  path: string,
  point: RestorePoint,
  deadHosts: Set<string>,
): Promise<boolean> {
  if (point.status === 'deleting' || (await pointsInUse([point.id], false)).size > 0) return false;
  const before = deadHosts.has(point.hostId)
    ? 'lost'
    : await withHost(point.hostId, (old) => stateAt(old, point.path, point)).catch((error: unknown) => {
        if (!isAppError(error)) throw error;
        deadHosts.add(point.hostId);
        return 'lost';
      });
  if (before === 'whole' && UNDAMAGED.includes(point.status)) return false;
  const found = await stateAt(conn, path, point);
  if (found === 'lost') throw damagedPoint(path);
  return before === 'lost' || found === 'whole';
}

/** Records the new location, and returns the restore point's cluster. It keeps that, its policy and its pin. */
export async function relink(
  point: RestorePoint,
  to: Location,
  actor: Actor,
): Promise<{ id: string; name: string }> {
  const { id, clusterId, policyId } = point;
  const old = directoryOf(point);
  // The policy still names the old directory, which may now be an empty mount point.
  if (policyId && !(await identityOf(old))) await setIdentity(old, { id: '', writerId: policyId });
  return db().$transaction(async (tx) => {
    const { cluster } = await tx.restorePoint.update({
      where: { id },
      data: { ...to, checkedAt: new Date(0) },
      select: { cluster: { select: { id: true, name: true } } },
    });
    await tx.scrubCursor.deleteMany({ where: { place: placeKey(placeOf({ ...to, clusterId })) } });
    const entry = { ...about('cluster', clusterId, cluster.name), details: { point: id, dir: to.path } };
    await writeAudit(tx, actor, { action: 'restore-point.move', ...entry });
    return cluster;
  });
}
