import { isTemporary } from '@/lib/core/commands/directories';
import { quote } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { obstructed } from './check-writable';
import type { HostFacts } from './facts-schema';
import { isOwn, type PlannedUse } from './planned-use';

type Directory = HostFacts['directories'][number];
export const NETWORK_FILE_SYSTEM = /^(nfs|cifs|smb|fuse\.sshfs)/;
const GB = 1024 ** 3;
const gb = (bytes: number) => `${(bytes / GB).toFixed(1)} GB`;

/** Checks the installation directory's path, contents, permissions, free space and file system. */
export function checkStorage(facts: HostFacts, plan: PlannedUse): Finding[] {
  if (!plan.installDir) return [];
  const path = checkPath(plan.installDir);
  const directory = facts.directories.find((one) => one.path === plan.installDir);
  if (path.length > 0) return path;
  if (!directory) return [notSeen(plan.installDir)];
  return [
    ...(isOwn(facts, plan) ? [] : checkContent(directory)),
    ...checkWritable(facts, directory),
    ...checkSpace(directory, plan),
    ...checkExecutable(directory),
    ...checkNetworkDrive(facts, directory),
    ...checkDisk(directory),
  ];
}

/** The checks that also apply after the deployment. */
export const checkDisk = (directory: Directory): Finding[] => [
  ...checkInodes(directory),
  ...checkFileSystem(directory),
];

/** Warns that the directory was not checked, because no finding would look like a pass. */
function notSeen(installDir: string): Finding {
  return finding.warning('H-DIR-02', {
    en: `${installDir} has not been checked yet.`,
    zh: `尚未检查 ${installDir}。`,
    why: {
      en: 'Deck does not know how much disk space is free, or whether the directory is empty.',
      zh: 'Deck 无法确定该目录是否为空，以及磁盘还有多少可用空间。',
    },
    remedy: { en: 'Check the host again.', zh: '请重新检查主机。' },
  });
}

function checkPath(installDir: string): Finding[] {
  if (/^\/[!-~]*$/.test(installDir)) return [];
  return [
    finding.error('V-PTH-07', {
      en: `The installation path ${installDir} must be absolute and contain no spaces or non-ASCII characters.`,
      zh: `安装路径 ${installDir} 必须为绝对路径，且不能包含空格或中文等非 ASCII 字符。`,
      seen: installDir,
      why: {
        en: 'Data nodes cannot start from a path that is relative or contains spaces or non-ASCII characters.',
        zh: '使用相对路径，或路径含有空格、非 ASCII 字符时，数据节点无法启动。',
      },
      remedy: { en: 'Choose a path such as /opt/dolphindb.', zh: '请改用如 /opt/dolphindb 的路径。' },
    }),
  ];
}

function* checkContent({ path, other, entries }: Directory): Iterable<Finding> {
  if (!other && entries.length === 0) return;
  yield finding.error('H-DIR-01', {
    ...(other
      ? { en: `${path} exists but is not a directory.`, zh: `${path} 已存在，但不是目录。` }
      : { en: `${path} is not empty.`, zh: `${path} 不是空目录。` }),
    seen: entries.join(', ') || path,
    why: {
      en: 'Deck never overwrites files that it did not install.',
      zh: 'Deck 不会覆盖不是由它安装的文件。',
    },
    remedy: {
      en: 'Choose another directory, or move this directory’s contents elsewhere.',
      zh: '请选择其他目录，或移走其中的内容。',
    },
  });
}

function* checkWritable({ user, root }: HostFacts, directory: Directory): Iterable<Finding> {
  if (directory.other || (directory.exists ? directory.writable : directory.nearestWritable)) return;
  const canFix =
    root === 'yes' && user.uid !== 0 && directory.entries.length === 0 && /^\/[!-~]+$/.test(directory.path);
  yield obstructed(directory, user.name) ??
    finding.error('V-PTH-15', {
      ...(directory.exists
        ? {
            en: `${user.name} cannot write to ${directory.path}.`,
            zh: `用户 ${user.name} 对 ${directory.path} 没有写权限。`,
          }
        : {
            en: `${directory.path} does not exist, and ${user.name} cannot create it.`,
            zh: `${directory.path} 不存在，且用户 ${user.name} 无权创建。`,
          }),
      seen: directory.exists ? directory.path : `${directory.nearest} is not writable`,
      why: {
        en: 'Deck stores the package, configuration, data and logs in this directory.',
        zh: '安装包、配置、数据和日志都存放在该目录。',
      },
      remedy: {
        en: `Run “install -d -o ${user.name} ${quote(directory.path)}” as root.`,
        zh: `请以 root 执行“install -d -o ${user.name} ${quote(directory.path)}”。`,
      },
      ...(canFix ? { fix: 'create-install-dir' } : {}),
    });
}

/** A run that installs DolphinDB creates its directory as root where it has to, so that finding becomes a note. */
export function createdByRun(found: Finding, { installDir }: PlannedUse): Finding {
  if (found.fix !== 'create-install-dir') return found;
  return finding.info('V-PTH-15', {
    en: `${installDir} needs root permissions. Deck will create it with sudo.`,
    zh: `${installDir} 需要 root 权限，Deck 将通过 sudo 创建该目录。`,
    remedy: { en: 'No action is needed.', zh: '无需处理。' },
  });
}

/** Returns whether the finding is the note of `createdByRun`. */
export const isCreatedByRun = ({ rule, severity }: Finding): boolean =>
  rule === 'V-PTH-15' && severity === 'info';

function* checkSpace({ path, freeBytes }: Directory, { needBytes }: PlannedUse): Iterable<Finding> {
  if (needBytes !== undefined && freeBytes !== null && freeBytes < needBytes) {
    yield finding.error('H-DSK-01', {
      en: `${path} has ${gb(freeBytes)} free, but ${gb(needBytes)} is needed.`,
      zh: `${path} 可用空间 ${gb(freeBytes)}，需要 ${gb(needBytes)}。`,
      seen: `${freeBytes} bytes free`,
      why: {
        en: 'There is not enough disk space for the package and its extracted files.',
        zh: '空间不足以存放安装包及解压后的文件。',
      },
      remedy: {
        en: 'Free up disk space or choose a directory on another disk.',
        zh: '请清理空间，或选择其他磁盘上的目录。',
      },
    });
  }
  if (needBytes !== undefined && freeBytes === null) {
    yield finding.info('H-DSK-01', {
      en: `Deck could not tell whether ${path} has ${gb(needBytes)} free, because df reported nothing for it.`,
      zh: `df 没有返回 ${path} 的结果，Deck 无法确定其可用空间是否达到 ${gb(needBytes)}。`,
      remedy: {
        en: 'Run df on that directory, and check that its disk is mounted and working.',
        zh: '请对该目录执行 df，并确认磁盘已挂载且工作正常。',
      },
    });
  }
}

function* checkInodes({ path, freeInodes }: Directory): Iterable<Finding> {
  if (freeInodes !== null && freeInodes < 100_000) {
    yield finding[freeInodes === 0 ? 'error' : 'warning']('H-DSK-02', {
      en: `${freeInodes === 0 ? 'No' : `Only ${freeInodes}`} inodes are free at ${path}.`,
      zh: freeInodes === 0 ? `${path} 的 inode 已耗尽。` : `${path} 仅剩 ${freeInodes} 个可用 inode。`,
      seen: `${freeInodes} inodes`,
      why: {
        en: 'Each partition uses several files. A database cannot write once the inodes run out.',
        zh: '每个分区由多个文件组成，inode 用尽后数据库将无法写入。',
      },
      remedy: {
        en: 'Delete files that you do not need, or use a file system with more inodes, such as xfs.',
        zh: '请删除不需要的文件，或使用 inode 充足的文件系统（如 xfs）。',
      },
    });
  }
}

function* checkExecutable({ path, noexec }: Directory): Iterable<Finding> {
  if (!noexec) return;
  yield finding.error('H-EXE-01', {
    en: `The file system of ${path} does not allow binaries to run.`,
    zh: `${path} 所在磁盘不允许运行程序。`,
    seen: 'noexec',
    why: {
      en: 'Nodes installed in this directory would not start.',
      zh: '安装在该目录中的节点将无法启动。',
    },
    remedy: {
      en: 'Mount the disk without noexec (/etc/fstab), or choose a directory on another disk.',
      zh: '请去掉该磁盘的 noexec 挂载选项（/etc/fstab），或选择其他磁盘上的目录。',
    },
  });
}

function* checkNetworkDrive({ user }: HostFacts, { path, fsType }: Directory): Iterable<Finding> {
  if (fsType && NETWORK_FILE_SYSTEM.test(fsType)) {
    yield finding.warning('V-PTH-10', {
      en: `${path} is on a network file system.`,
      zh: `${path} 位于网络文件系统上。`,
      seen: fsType,
      why: {
        en: 'Network file systems are slow and their locks are unreliable. To use one, DolphinDB must run as root.',
        zh: '网络文件系统性能差且锁不可靠。DolphinDB 仅在以 root 运行时才支持网络文件系统。',
      },
      remedy:
        user.uid === 0
          ? { en: 'A local disk is recommended.', zh: '建议使用本地磁盘。' }
          : { en: 'Use a local disk.', zh: '请使用本地磁盘。' },
    });
  }
}

function* checkFileSystem({ path, fsType }: Directory): Iterable<Finding> {
  if (isTemporary(path) && fsType !== 'tmpfs')
    yield finding.warning('H-FST-01', {
      en: `${path} is in a temporary directory. The host may delete its files at the next boot, or after a few days.`,
      zh: `${path} 位于临时目录中，主机可能在下次启动时或数天后删除其中的文件。`,
      remedy: {
        en: 'Choose a directory outside /tmp and /var/tmp.',
        zh: '请选择 /tmp 和 /var/tmp 之外的目录。',
      },
    });
  if (!fsType || NETWORK_FILE_SYSTEM.test(fsType) || /^(xfs|ext4|overlay|btrfs|zfs)$/.test(fsType)) return;
  yield finding[fsType === 'tmpfs' ? 'warning' : 'info']('H-FST-01', {
    en: `${path} is on ${fsType}. The recommended file systems are xfs and ext4.`,
    zh: `${path} 所在文件系统为 ${fsType}，建议使用 xfs 或 ext4。`,
    seen: fsType,
    why:
      fsType === 'tmpfs'
        ? { en: 'Files on tmpfs are lost when the host reboots.', zh: 'tmpfs 上的文件会在主机重启后丢失。' }
        : { en: 'DolphinDB is tested with xfs.', zh: '官方以 xfs 进行测试。' },
    remedy: {
      en: 'Choose a directory on an xfs or ext4 disk.',
      zh: '请选择位于 xfs 或 ext4 磁盘上的目录。',
    },
  });
}
