import { newPathsOf, upgradeNoSpace } from '@/lib/cluster/installations/new-programs';
import { tryLong } from '@/lib/cluster/installations/on-host';
import { EVICT_FILES, flush } from '@/lib/core/commands/flush';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import type { HostContext } from '@/lib/runs/action';

/**
 * Missing files are skipped, because the later comparison reports them. Links may lead to other file systems, so one
 * file of each is flushed.
 */
const flushCommand = (dir: string, folder: string): string =>
  [
    'set -e',
    shell`list=${newPathsOf(dir).manifest}; [ -e "$list" ] || exit 0; cd ${folder}`,
    `files=$(while read -r _ f; do [ ! -f "$f" ] || printf '%s\\n' "$f"; done < "$list")`,
    `each() { printf '%s' "$files" | xargs -r -d '\\n' "$@"; }`,
    `devices=$(each stat -L -c '%d %n')`,
    `printf '%s' "$devices" | awk '!seen[$1]++' | while read -r _ f; do ${flush('"$f"')} || exit 1; done`,
    `each ${EVICT_FILES}`,
  ].join('\n');

async function onDisk(ctx: HostContext, command: string, folder: string): Promise<void> {
  const { exitCode, seen } = await tryLong(ctx, command, 'write the binaries to disk');
  if (exitCode === 0) return;
  const host = ctx.conn.address;
  if (mentionsError(seen, 'full')) throw upgradeNoSpace(host, seen);
  throw new AppError('UPGRADE-WRITE', {
    en: `The new binaries in ${folder} on ${host} could not be written to disk.`,
    zh: `${host} 上 ${folder} 中的新程序未能写入磁盘。`,
    seen: seen || `exit ${exitCode}`,
    remedy: {
      en: 'Check the disk and the kernel’s log (dmesg). Then resume, or roll back.',
      zh: '请检查磁盘和内核日志（dmesg），然后继续执行或回退。',
    },
  });
}

/** Writes the package's files in `folder` to disk and drops them from the cache, so that a comparison reads the disk. */
export const flushPrograms = (ctx: HostContext, dir: string, folder: string): Promise<void> =>
  onDisk(ctx, flushCommand(dir, folder), folder);

/** Verifies the unpacked package on the disk, while the nodes still run. */
export function verifyStaged(ctx: HostContext, dir: string): Promise<void> {
  const { server, manifest } = newPathsOf(dir);
  return onDisk(ctx, `${flushCommand(dir, server)}\nsha256sum -c --quiet ${quote(manifest)}`, server);
}
