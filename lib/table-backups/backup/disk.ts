import { CHECK_MS, hostOf, longRunning } from '@/lib/cluster/installations/remote';
import { nearestExisting } from '@/lib/core/commands/directories';
import { parseDisk, statDisk } from '@/lib/core/commands/disk-space';
import { quote, shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { isSshFailure } from '@/lib/core/errors/host-failures';
import { mentionsError } from '@/lib/core/errors/system-errors';
import { formatBytes } from '@/lib/core/format/units';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { ActionContext } from '@/lib/runs/action';
import type { NewRestorePoint } from './args';
import { diskFull } from './errors';

const WATCH_MS = 3000;

export interface Disk {
  freeBytes: number;
  /** Deck leaves this much free, because the live data may be on the same disk. */
  reserveBytes: number;
  device: string;
}

/** Returns the disk of a directory, or of its nearest parent that exists. */
export async function diskOf(conn: HostConnection, dir: string, signal?: AbortSignal): Promise<Disk> {
  const command = `${nearestExisting(quote(dir))}; ${statDisk('"$d"')}`;
  const { stdout } = await conn.exec(command, { timeoutMs: CHECK_MS, signal, label: 'check free space' });
  const { freeBytes = 0, sizeBytes = 0, device = '' } = parseDisk(stdout) ?? {};
  return { freeBytes, reserveBytes: Math.min(2 ** 30, Math.round(sizeBytes * 0.05)), device };
}

/** Throws TABLE-BACKUP-SPACE unless `bytes` fit on the backup disk. */
export async function requireSpace(
  ctx: ActionContext,
  { node, root }: NewRestorePoint,
  bytes: number,
): Promise<void> {
  const { freeBytes, reserveBytes } = await diskOf(await ctx.connect(node.hostId), root, ctx.signal);
  if (freeBytes >= bytes + reserveBytes) return;
  const seen = `free ${formatBytes(freeBytes)}, needed ${formatBytes(bytes)}, reserve ${formatBytes(reserveBytes)}`;
  throw diskFull(node.address, root, seen);
}

/** Returns a check to call while a job writes. It tolerates a host that is restarting. */
export function spaceWatch(ctx: ActionContext, target: NewRestorePoint): () => Promise<void> {
  let last = performance.now();
  return async () => {
    if (performance.now() - last < WATCH_MS) return;
    last = performance.now();
    await requireSpace(ctx, target, 0).catch((error: unknown) => {
      if (!isAppError(error) || !isSshFailure(error.code)) throw error;
    });
  };
}

/** Runs a script on the backup host, with its input. A full disk becomes TABLE-BACKUP-SPACE. */
export async function onBackupHost(
  ctx: ActionContext,
  { node, root }: NewRestorePoint,
  label: string,
  script: string,
  stdin?: string,
): Promise<string> {
  const host = await hostOf(ctx, node.hostId);
  const command = `set -e; export LC_ALL=C; umask 022\n${script}`;
  try {
    return (await host.conn.exec(command, { ...longRunning(ctx, label), stdin })).stdout;
  } catch (error) {
    const seen = (isAppError(error) && error.detail.seen) || '';
    throw mentionsError(seen, 'full') ? diskFull(node.address, root, seen) : error;
  }
}

/** Replaces a file on the backup host by rename. */
export async function writeOnBackupHost(
  ctx: ActionContext,
  target: NewRestorePoint,
  path: string,
  text: string,
): Promise<void> {
  const part = `${path}.tmp`;
  const script = shell`cat > ${part}; [ "$(stat -c %s ${part})" = ${Buffer.byteLength(text)} ]; mv -f ${part} ${path}`;
  await onBackupHost(ctx, target, `write ${path}`, script, text);
}
