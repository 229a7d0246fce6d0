import { AppError, findingOf } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import type { Finding } from '@/lib/core/findings/finding';
import { counted, type Remedy } from '@/lib/core/text';
import { oddFile } from './commands';

const gigabytes = (bytes: number) => `${(bytes / 1e9).toFixed(2)} GB`;

/** The error for an installation that has running nodes. */
export function nodesRun(address: string, dir: string, pids: number[]): AppError {
  return new AppError('BACKUP-RUNNING', {
    en: `DolphinDB is still running on ${address}. Deck found ${counted(pids.length, 'process', 'processes')} running from ${dir}.`,
    zh: `${address} 上的 DolphinDB 仍在运行：有 ${pids.length} 个从 ${dir} 启动的进程。`,
    seen: pids.join(', '),
    remedy: {
      en: 'If Deck has just stopped the cluster, a watchdog or another user started these processes. Pause whatever starts them, stop them with SIGTERM, then resume the run. Otherwise stop the nodes first.',
      zh: '若 Deck 刚刚停止过集群，则这些进程是由守护程序或其他用户启动的。请暂停负责拉起它们的程序，用 SIGTERM 停止这些进程，再继续执行任务。其他情况下，请先停止这些节点。',
    },
  });
}

export function noSpace(address: string, path: string, need: number, free: number): AppError {
  return new AppError('BACKUP-NO-SPACE', {
    en: `${path} on ${address} has too little disk space: ${gigabytes(need)} needed, ${gigabytes(free)} free.`,
    zh: `${address} 上 ${path} 的可用空间不足：需要 ${gigabytes(need)}，可用 ${gigabytes(free)}。`,
    seen: `${need} > ${free}`,
    remedy: {
      en: 'Delete older backups or free some space, then resume.',
      zh: '请删除旧备份或清理磁盘后继续执行。',
    },
  });
}

/** The error for a copy that failed. */
export function copyFailed(address: string, path: string, seen: string): AppError {
  const full = mentionsError(seen, 'full');
  return new AppError(full ? 'BACKUP-NO-SPACE' : 'BACKUP-COPY', {
    ...(full
      ? {
          en: `The disk on ${address} filled up while Deck was writing ${path}.`,
          zh: `写入 ${path} 时，${address} 的磁盘已满。`,
        }
      : { en: `${path} could not be copied on ${address}.`, zh: `${address} 上的 ${path} 复制失败。` }),
    seen,
    ...(full && { remedy: { en: 'Free some space, then resume.', zh: '请清理磁盘后继续执行。' } }),
  });
}

/** The error for files that keep changing. */
export function filesChange(address: string, seen: string): AppError {
  return new AppError('BACKUP-BUSY', {
    en: `The metadata on ${address} kept changing during the copy, so no backup was saved.`,
    zh: `复制过程中 ${address} 上的元数据持续变化，因此本次备份未保存。`,
    seen,
    remedy: {
      en: 'Try again when there are fewer writes, or take the backup with the cluster stopped.',
      zh: '请在写入较少时重试，或停止集群后再备份。',
    },
  });
}

export const repairBackup: Remedy = {
  en: 'Open the backup’s row and click “Verify”, which makes it again from a good copy. If there is none, put the files back and verify again, or take a new backup and delete this one.',
  zh: '请展开该备份所在行并点击“校验”，Deck 会从完好的副本重新复制。若没有完好的副本，请找回文件后再次校验，或重新备份并删除该备份。',
  targets: ['operation verify-backup'],
};

/** The error for a backup that does not match its manifest. */
export function damaged(address: string, path: string, wrong: string[]): AppError {
  return new AppError('BACKUP-DAMAGED', {
    en: `The backup ${path} on ${address} has changed since it was taken. Deck found ${counted(wrong.length, 'difference')}.`,
    zh: `${address} 上的备份 ${path} 已被改动：${wrong.length} 处差异。`,
    seen: wrong.slice(0, 20).join('\n'),
    remedy: repairBackup,
  });
}

/** The error for a backup whose disk is not there. */
export function diskAway(address: string, path: string, seen: string[]): AppError {
  return new AppError('BACKUP-DISK-AWAY', {
    en: `Deck cannot tell whether ${path} on ${address} is intact, because its disk is not mounted or cannot be read.`,
    zh: `${address} 上 ${path} 所在的磁盘未挂载或无法读取，Deck 无法确定该备份是否完好。`,
    seen: seen.join('\n'),
    remedy: {
      en: 'Mount the disk and try again. If the disk is lost, create that directory and verify the backup, which fills it from a good copy.',
      zh: '请挂载磁盘后重试。若磁盘已无法恢复，请创建该目录并校验备份，Deck 会从完好的副本重新复制。',
    },
  });
}

/** The error for a backup that is missing from its location. */
export function backupGone(address: string, path: string): AppError {
  return new AppError('BACKUP-GONE', {
    en: `There is no complete backup at ${path} on ${address}.`,
    zh: `${address} 上的 ${path} 没有完整的备份。`,
    remedy: repairBackup,
  });
}

export function cannotRead(address: string, lines: string[]): AppError {
  return new AppError('PREFLIGHT-READ', {
    en: `The SSH user on ${address} cannot read all the files to back up.`,
    zh: `${address} 上的 SSH 用户无权读取部分待备份的文件。`,
    seen: lines.slice(0, 10).join('\n'),
    remedy: {
      en: 'Give the SSH user permission to read the files, or change the host’s credential so that Deck logs in as the files’ owner.',
      zh: '请为该用户授予读权限，或为该主机改用文件属主的凭据。',
    },
  });
}

/** The blocker for an entry that `measureParts` has found odd. */
export const cannotCopy = (host: string, path: string): Finding => ({
  ...findingOf(oddFile(path)),
  host,
  remedy: {
    en: 'Move the listed item out of the directory, or rename it if its name is the problem. Then check again.',
    zh: '请将列出的文件移出该目录；如果是文件名的问题，重命名即可。然后重新检查。',
  },
});
