// A move can take days, in which its destination may be unmounted or fill up.
import { posix } from 'node:path';
import { run, runLong } from '@/lib/cluster/installations/on-host';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Move, type Piece, stagingOf } from '@/lib/cluster/storage/move';
import { parseSpace, statSpace } from '@/lib/core/commands/disk-space';
import { quote, shell } from '@/lib/core/commands/quote';
import { type AppError, isAppError, refusalOf } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import type { Finding } from '@/lib/core/findings/finding';
import type { HostContext } from '@/lib/runs/action';
import { copyFailed } from './findings';
import { unmounted } from './mount-findings';
import { placeOf } from './places';
import { usedOnHost } from './storage';

/** Returns DISK-UNMOUNTED unless each destination is on the mount that the review saw. */
export async function unmountedDisks(ctx: HostContext, { id, node, pieces }: Move): Promise<Finding[]> {
  for (const piece of pieces) {
    if (!piece.mount) continue;
    const { mount } = await placeOf(ctx, posix.dirname(stagingOf(id, piece)));
    if (mount !== piece.mount) return [unmounted(node, piece.to, piece.mount, mount)];
  }
  return [];
}

export async function requireSameDisks(ctx: HostContext, move: Move): Promise<void> {
  const gone = await unmountedDisks(ctx, move);
  if (gone.length > 0) throw refusalOf(gone);
}

/** The copy keeps its errors on the destination, so a full disk may leave no message. */
async function isFull(ctx: HostContext, copy: string, error: AppError): Promise<boolean> {
  if (mentionsError(error.detail.seen ?? '', 'full')) return true;
  const space = parseSpace(await run(ctx, `${statSpace(quote(copy))} || true`, 'check the free space'));
  return space !== undefined && (space.freeBytes < 2 ** 20 || space.freeInodes === 0);
}

/**
 * Returns the error to report for a failed copy. The copy stays for the next attempt, unless it has filled a disk
 * that nodes use, or cannot be continued.
 */
export async function afterFailedCopy(
  ctx: HostContext,
  move: Move,
  piece: Piece,
  error: unknown,
  isDown: boolean,
): Promise<unknown> {
  const copy = stagingOf(move.id, piece);
  if (!isAppError(error) || error.code !== 'DISK-COPY' || !(await isFull(ctx, copy, error))) return error;
  const used = (await usedOnHost(await resolveCluster(ctx.clusterId), move.node)).map(({ path }) => path);
  const command = shell`copy=${copy}
if ! command -v rsync >/dev/null || stat -L -c %d -- ${[piece.from, ...used]} | grep -qx "$(stat -c %d "$copy")"; then rm -rfv --one-file-system "$copy" | tail -n 1; fi`;
  if (await runLong(ctx, command, 'discard the copy'))
    ctx.log({
      en: 'deleted the unfinished copy, because it filled the disk',
      zh: '未完成的副本占满了磁盘，已将其删除',
    });
  return copyFailed(move.node, piece.to, `${piece.to}: No space left on device`, isDown);
}
