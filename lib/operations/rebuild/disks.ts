// A disk that is only unmounted looks like one that was lost.

import { type CheckContext, linesOf, runCheck } from '@/lib/cluster/installations/remote';
import { unmountedAbove } from '@/lib/core/commands/mount-table';
import { quote } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';

/** Blocks the use of paths that belong on a disk of /etc/fstab which is not mounted. */
export async function unmountedFindings(ctx: CheckContext, paths: string[]): Promise<Finding[]> {
  const command = ['set -e', ...paths.map((path) => unmountedAbove(quote(path)))].join('\n');
  const mounts = [...new Set(linesOf(await runCheck(ctx, command, 'check the mounts')))];
  if (mounts.length === 0) return [];
  const host = ctx.conn.address;
  return [
    finding.error('REBUILD-UNMOUNTED', {
      en: `The listed disks of ${host} are not mounted. The missing files may still be on them.`,
      zh: `${host} 上的所列磁盘未挂载，缺失的文件可能仍在这些磁盘上。`,
      host,
      seen: mounts.join('\n'),
      remedy: {
        en: 'Mount them, then try again. If a disk is gone, mount its replacement there, or remove its line from /etc/fstab.',
        zh: '请挂载后重试。若磁盘已损坏，请在原位置挂载新磁盘，或从 /etc/fstab 中删除对应的行。',
      },
    }),
  ];
}

/** Returns the devices with a file system that nothing mounts. A new system's fstab does not know the old disks. */
export async function idleDisks(ctx: CheckContext): Promise<string[]> {
  const command = `all=$(lsblk -rnpo NAME,SIZE,FSTYPE,MOUNTPOINT 2>&1) || { echo "unknown (lsblk failed:" $all")"; exit; }
echo "$all" | awk 'NF == 3 && $3 ~ /^(ext[234]|xfs|btrfs)$/ {print $1, $2, $3}'`;
  return linesOf(await runCheck(ctx, command, 'list the disks'));
}
