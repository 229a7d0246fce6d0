import { quote } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostFacts } from './facts-schema';
import { openParent } from './fix-commands';
import type { PlannedUse } from './planned-use';

type Directory = HostFacts['directories'][number];

const isWritable = ({ other, exists, writable, nearestWritable }: Directory): boolean =>
  !other && (exists ? writable : nearestWritable);

/** Returns whether only root can create the directory. One that exists may hold files that the user cannot see. */
export const needsCreating = (directory: Directory): boolean =>
  !isWritable(directory) && !directory.other && !directory.exists;

/** Returns the finding for a directory that a new owner would not make writable. */
export function obstructed({ path, obstacle }: Directory, user: string): Finding | undefined {
  if (!obstacle) return undefined;
  const { kind, path: seen } = obstacle;
  if (kind === 'closed')
    return finding.error('V-PTH-15', {
      en: `${user} cannot enter ${seen}, and so cannot reach ${path}.`,
      zh: `用户 ${user} 无权进入 ${seen}，因此无法访问 ${path}。`,
      seen,
      remedy: openParent(quote(seen)),
    });
  if (kind === 'unmounted')
    return finding.error('V-PTH-15', {
      en: `${path} belongs on the disk that /etc/fstab mounts at ${seen}, but that disk is not mounted.`,
      zh: `按 /etc/fstab，${path} 应位于挂载在 ${seen} 的磁盘上，但该磁盘尚未挂载。`,
      seen,
      remedy: {
        en: 'Mount the disk. If it is no longer used, remove its line from /etc/fstab.',
        zh: '请挂载该磁盘；若已不再使用，请从 /etc/fstab 中删除对应的行。',
      },
    });
  if (kind === 'read-only')
    return finding.error('V-PTH-15', {
      en: `${path} is on a file system that is mounted read-only.`,
      zh: `${path} 所在的文件系统以只读方式挂载。`,
      seen,
      remedy: {
        en: `Choose another disk, or check dmesg for disk errors and then run as root: mount -o remount,rw ${quote(seen)}`,
        zh: `请选择其他磁盘，或先用 dmesg 排除磁盘错误，再以 root 执行：mount -o remount,rw ${quote(seen)}`,
      },
    });
  return finding.error('V-PTH-15', {
    en: `${path} cannot be created, because ${seen} is a file or a broken link.`,
    zh: `无法创建 ${path}，因为 ${seen} 是文件或失效的链接。`,
    seen,
    remedy: {
      en: 'Choose another directory. For a link, you can also mount or create its target.',
      zh: '请选择其他目录。如果是链接，也可以挂载或创建其指向的目录。',
    },
  });
}

/** Checks that the user can write to the directories of the backup policies. */
export function checkBackupDirectories(
  { user, root, directories }: HostFacts,
  { backupDirs = [] }: PlannedUse,
): Finding[] {
  return directories
    .filter((directory) => backupDirs.includes(directory.path) && !isWritable(directory))
    .map((directory): Finding => {
      const blocked = obstructed(directory, user.name);
      if (blocked) return { ...blocked, rule: 'H-DIR-03', severity: 'warning' };
      const command = `install -d -o ${user.name} ${quote(directory.path)}`;
      const isFree = needsCreating(directory);
      return finding.warning('H-DIR-03', {
        en: `${user.name} cannot write to the backup directory ${directory.path}, so every backup there will fail.`,
        zh: `用户 ${user.name} 无法写入备份目录 ${directory.path}，写入该目录的备份都会失败。`,
        seen: directory.nearest,
        remedy: isFree
          ? { en: `Run “${command}” as root.`, zh: `请以 root 执行“${command}”。` }
          : {
              en: 'Give the backup policy a new directory of its own, such as a subdirectory.',
              zh: '请为备份策略指定一个新的专用目录，例如其子目录。',
            },
        ...(isFree && root === 'yes' && user.uid !== 0 && { fix: 'create-backup-dir' }),
      });
    });
}

/** Checks that the nodes can write to their paths. There is no fix, because a missing path may be a disk that is not mounted. */
export function checkDataPaths({ user, directories }: HostFacts, { dataPaths = [] }: PlannedUse): Finding[] {
  return directories
    .filter((each) => dataPaths.includes(each.path) && !(each.other ? each.writable : isWritable(each)))
    .map(
      (each) =>
        obstructed(each, user.name) ??
        finding.error('V-PTH-15', {
          en: `${user.name} cannot write to ${each.path}, which a node’s settings name.`,
          zh: `节点配置使用了 ${each.path}，但用户 ${user.name} 无法写入。`,
          seen: each.nearest,
          remedy: {
            en: `Check the path and that its disk is mounted. Then create the directory as root, and make ${user.name} its owner.`,
            zh: `请确认路径正确且磁盘已挂载，然后以 root 创建该目录，并将属主设为 ${user.name}。`,
          },
        }),
    );
}
