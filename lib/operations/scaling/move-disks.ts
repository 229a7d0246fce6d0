// An unmounted disk leaves an empty directory. A move would take it for a node without data, or copy the data into it.
import { type Remote, realPaths, rowsOf } from '@/lib/cluster/backup-files/list-links';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { MountedDisk } from '@/lib/cluster/rollout/node-change-args';
import { type MountEntry, parseMounts, unmountedAbove } from '@/lib/core/commands/mount-table';
import { quote, shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { notMountedYet } from '@/lib/operations/disks/mount-findings';
import type { HostContext } from '@/lib/runs/action';
import { requireAccepted } from '@/lib/runs/rules';
import { identityCommand, likenessOf, parseIdentity } from '@/lib/safety/next-start/identity';

const LABEL = 'check the mounts';

/** Returns a host's mounts. It first enters `dirs`, because an automounter releases idle disks. */
export async function mountTable(remote: Remote, dirs: readonly string[]): Promise<MountEntry[]> {
  const enter = dirs.map((dir) => shell`(cd ${dir} || exit) 2>/dev/null`);
  const rows = await rowsOf(remote, [...enter, 'cat /proc/self/mountinfo || exit'], LABEL);
  return parseMounts(rows.join('\n'));
}

/** An automounter's trigger stays in the table when its disk fails to mount. */
const mountPoints = async (remote: Remote, dirs: readonly string[]): Promise<string[]> =>
  (await mountTable(remote, dirs)).flatMap(({ point, type }) => (type === 'autofs' ? [] : point));

async function identify(remote: Remote, points: string[]): Promise<MountedDisk[]> {
  const rows = await rowsOf(remote, points.length > 0 ? [identityCommand(points)] : [], LABEL);
  return points.map((point) => {
    const identity = parseIdentity(point, rows);
    return { point, ...(identity && { identity }) };
  });
}

/** Returns the disks that hold these directories, other than `/`. */
export async function disksOf(remote: Remote, dirs: readonly string[]): Promise<MountedDisk[]> {
  const reals = await realPaths(remote, dirs);
  const holds = (point: string): boolean => point !== '/' && reals.some((real) => isWithin(real, point));
  return identify(remote, [...new Set((await mountPoints(remote, dirs)).filter(holds))].sort());
}

/** Returns a blocker for each disk of /etc/fstab that should hold one of these directories, but is not mounted. */
export async function disksToMount(remote: Remote, dirs: readonly string[]): Promise<Finding[]> {
  const commands = dirs.map((dir) => unmountedAbove(quote(dir)));
  const points = new Set((await rowsOf(remote, commands, LABEL)).flat());
  return [...points].map((point) => notMountedYet(remote.conn.address, point));
}

const unmounted = (host: string, { point }: MountedDisk): Finding =>
  finding.error('DISK-UNMOUNTED', {
    en: `A disk was mounted at ${point} on ${host} when the move began, but is no longer mounted.`,
    zh: `迁移开始时，${host} 的 ${point} 上挂载有磁盘，现在已不再挂载。`,
    host,
    remedy: {
      en: 'Mount the disk as before, then try again. If the new host’s disk has failed, revert the change.',
      zh: '请按原样挂载该磁盘后重试。若新主机的磁盘已损坏，请撤回变更。',
    },
  });

const replaced = (host: string, { point, identity }: MountedDisk): Finding =>
  finding.error('DISK-REPLACED', {
    en: `The disk at ${point} on ${host} is not the one that was mounted there when the move began. The node could start without its data.`,
    zh: `${host} 上挂载在 ${point} 的磁盘与迁移开始时的不是同一块，节点启动后可能找不到数据。`,
    host,
    accept: 'word',
    covers: [`${point} ${identity?.id}`],
    remedy: {
      en: 'Mount the original disk, then try again. Confirm only if the present disk has all files of the original, including hidden ones, or if the node is meant to lose them.',
      zh: '请挂载原来的磁盘后重试。只有当前磁盘包含原磁盘的全部文件（含隐藏文件），或确定让节点放弃这些文件时，才可确认。',
    },
  });

const isOther = ({ identity: before }: MountedDisk, { identity: now }: MountedDisk): boolean =>
  Boolean(before && now && likenessOf({ ...before, files: [] }, { ...now, files: [] }) === 'other');

/** Returns a finding for each of these disks that has been unmounted or replaced. */
export async function changedDisks(remote: Remote, disks: readonly MountedDisk[] = []): Promise<Finding[]> {
  if (disks.length === 0) return [];
  const points = disks.map(({ point }) => point);
  const mounted = await mountPoints(remote, points);
  const present = await identify(remote, points);
  const host = remote.conn.address;
  return disks.flatMap((disk, at) => {
    if (!mounted.includes(disk.point)) return unmounted(host, disk);
    const now = present[at] ?? disk;
    return isOther(disk, now) ? replaced(host, now) : [];
  });
}

export async function requireDisks(ctx: HostContext, disks?: readonly MountedDisk[]): Promise<void> {
  await requireAccepted(ctx.runId, await changedDisks(ctx, disks));
}
