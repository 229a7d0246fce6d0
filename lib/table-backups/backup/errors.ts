import { AppError } from '@/lib/core/errors/errors';
import { type CannotTell, type CheckName, callAndReply } from '@/lib/core/findings/cannot-tell';
import { waiveAdvice } from '@/lib/core/findings/cannot-tell-findings';
import { joinTexts, type Text } from '@/lib/core/text';
import type { ListedChunk } from '@/lib/protocols/dolphindb/replicas';
import type { LeftOut } from '@/lib/table-backups/restore-points/manifest';
import { some } from './names';

const backUpAgain: Text = {
  en: 'Start a new backup. Earlier restore points are not affected.',
  zh: '请重新发起备份。已有的恢复点不受影响。',
};

export function diskFull(address: string, dir: string, seen: string): AppError {
  return new AppError('TABLE-BACKUP-SPACE', {
    en: `The backup stopped because the disk that holds ${dir} on ${address} is full or nearly full.`,
    zh: `${address} 上 ${dir} 所在磁盘已满或即将写满，备份已停止。`,
    seen,
    remedy: {
      en: 'Free up space on that disk, then resume the run. Earlier restore points are not affected.',
      zh: '请释放该磁盘的空间，然后继续执行该任务。已有的恢复点不受影响。',
    },
  });
}

export function superseded(): AppError {
  return new AppError('TABLE-BACKUP-SUPERSEDED', {
    en: 'This backup cannot continue because the files it already wrote no longer exist. A later backup may have replaced them.',
    zh: '本次备份此前写入的文件已不存在（可能已被之后的备份替换），因此无法继续。',
    remedy: backUpAgain,
  });
}

export function incomplete(database: string, problems: string[]): AppError {
  return new AppError('TABLE-BACKUP-INCOMPLETE', {
    en: `The backup of ${database} failed verification twice, so Deck did not keep it.`,
    zh: `${database} 的备份两次均未通过校验，Deck 未保留该备份。`,
    seen: problems.slice(0, 20).join('\n'),
    remedy: {
      en: 'Check the replicas of the listed partitions, and the disk that stores the backup. Then resume the run. If the checksums are right and its policy has only this database, an administrator can keep the backup from the run’s page.',
      zh: '请检查备份磁盘以及所列分区的副本，然后继续执行该任务。若校验和无误且策略只包含该数据库，管理员可以在任务页面选择保留此备份。',
      targets: ['page runs'],
    },
  });
}

/** Whichever call it was, the question is the backup's, so only that check's waiver answers it. */
function untoldError(code: string, text: Text, untold: CannotTell, check: CheckName): AppError {
  return new AppError(code, {
    ...text,
    seen: callAndReply(untold),
    remedy: joinTexts(
      {
        en: 'An administrator can skip this wait on the run’s page, and then resume the run.',
        zh: '管理员可以在任务页面跳过这项等待，然后继续执行该任务。',
      },
      waiveAdvice(check),
    ),
    cannotTell: { ...untold, check },
  });
}

export const cannotVerify = (database: string, untold: CannotTell): AppError =>
  untoldError(
    'TABLE-BACKUP-UNVERIFIED',
    {
      en: `Deck copied ${database}, but cannot tell whether the copy is complete and intact.`,
      zh: `Deck 已复制 ${database}，但无法判断副本是否完整无损。`,
    },
    untold,
    'table-backup',
  );

export const cannotSaveSettings = (untold: CannotTell): AppError =>
  untoldError(
    'TABLE-BACKUP-SETTINGS',
    { en: 'Deck could not back up the users and permissions.', zh: 'Deck 未能备份用户与权限。' },
    untold,
    'settings-backup',
  );

export function keepsChanging(database: string): AppError {
  return new AppError('TABLE-BACKUP-CHANGING', {
    en: `Deck tried three times to back up ${database}. Each time, tables were created, dropped or altered during the backup.`,
    zh: `Deck 已三次尝试备份 ${database}，但每次备份期间都有表被创建、删除或修改结构。`,
    remedy: {
      en: 'Resume the run when tables are no longer being created, dropped or altered. You can also edit the backup policy to leave out short-lived tables.',
      zh: '请在不再建表、删表或修改表结构时继续执行该任务，或编辑备份策略，排除临时使用的表。',
    },
  });
}

export function nothingLeft(): AppError {
  return new AppError('TABLE-BACKUP-DROPPED', {
    en: 'All selected tables were dropped during the backup, so Deck did not create a restore point.',
    zh: '所选的表在备份期间已全部被删除，Deck 未创建恢复点。',
    remedy: backUpAgain,
  });
}

export function noReplica(database: string, chunks: ListedChunk[], offline: string[]): AppError {
  const describe = ({ path, version, replicas }: ListedChunk) => {
    const faults = replicas.map(
      ({ alias, corrupted }) =>
        `${alias} ${offline.includes(alias) ? 'offline' : corrupted ? 'corrupted' : 'stale'}`,
    );
    return `${path}: version ${version}; ${faults.join(', ') || 'no replica listed'}`;
  };
  return new AppError('TABLE-BACKUP-NO-REPLICA', {
    en: `Deck cannot back up ${database}, because some of its partitions have no good replica on a running data node.`,
    zh: `${database} 的部分分区在运行中的数据节点上没有完好的副本，无法备份。`,
    seen: chunks.slice(0, 20).map(describe).join('\n'),
    remedy: {
      en: 'Start any stopped data nodes, or repair the partitions under Replicas on the Data tab. Then back up again.',
      zh: '请启动已停止的数据节点，或在“数据”页的“副本”中修复这些分区，然后重新备份。',
      targets: ['page replicas'],
    },
  });
}

export function partial(leftOut: LeftOut[]): AppError {
  const paths = leftOut.map(({ path }) => path);
  return new AppError('TABLE-BACKUP-PARTIAL', {
    en: `Deck could not back up ${some(paths)}. The new restore point has only the other databases.`,
    zh: `未能备份 ${some(paths, '、')}，新的恢复点仅包含其他数据库。`,
    seen: leftOut
      .map(({ path, code, seen }) => `${path}: ${code}\n${seen}`)
      .slice(0, 20)
      .join('\n'),
    remedy: {
      en: 'Fix the cause shown for each database, or edit the policy to leave the database out. Then start a new backup instead of resuming this one. Until a backup is complete, the policy deletes no expired restore points.',
      zh: '请排除各数据库的故障原因，或编辑策略将其排除，然后重新发起备份（不要继续执行本任务）。在完成一次完整的备份之前，该策略不会删除过期的恢复点。',
    },
  });
}
