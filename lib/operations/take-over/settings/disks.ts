// Finds the data that a take-over would copy off its own disk.
import { type Mount, mountOf } from '@/lib/cluster/installations/containers/mounts';
import { type CheckContext, runCheck } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { type MountEntry, parseMounts, rebased, storedAt } from '@/lib/core/commands/mount-table';
import { shell } from '@/lib/core/commands/quote';
import { containerPaths } from '@/lib/core/topology/compose';
import { isCode } from './mounts';

/** Returns a line with the mount and both file systems for each. `dir` is where the host will have `inside`. */
export async function disksLeft(
  ctx: CheckContext,
  mounts: Mount[],
  inside: string,
  dir: string,
): Promise<string[]> {
  const { data } = containerPaths(inside);
  const inner = mounts.filter((mount) => isWithin(mount.target, data) && !isCode(mount));
  const copies = [...new Set([data, ...inner.map(({ target }) => target)])].flatMap((path) => {
    const mount = mountOf(mounts, path);
    const from = mount?.source && rebased(path, mount.target, mount.source);
    return from ? { mount, from, to: rebased(path, inside, dir) ?? path } : [];
  });
  if (copies.length === 0) return [];
  const paths = copies.flatMap(({ from, to }) => [from, to]);
  const command = shell`readlink -m -- ${paths} && cat /proc/self/mountinfo`;
  const lines = (await runCheck(ctx, command, 'find the disks of the data')).split('\n');
  const table = parseMounts(lines.slice(paths.length).join('\n'));
  const diskOf = (path: string): MountEntry | undefined =>
    storedAt(table, lines[paths.indexOf(path)] ?? path)?.mount;
  const named = ({ source, point }: MountEntry): string => `(${source} on ${point})`;
  return copies.flatMap(({ mount, from, to }) => {
    const before = diskOf(from);
    const after = diskOf(to);
    // Nobody chose the system disk for the data, so leaving it needs no question.
    if (!before || !after || [after.device, diskOf('/')?.device].includes(before.device)) return [];
    return `${mount.source}:${mount.target} ${named(before)} → ${to} ${named(after)}`;
  });
}
