import {
  type CheckResult,
  checks,
  describeFailure,
  type Reason,
} from '@/lib/cluster/compatibility/rehearsal';
import { AppError, isAppError, toAppError } from '@/lib/core/errors/errors';
import { isHostFailure } from '@/lib/core/errors/host-failures';
import { mentionsError } from '@/lib/core/errors/system-errors';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { inDoubt } from '@/lib/core/findings/cannot-tell-findings';
import { asked, type Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';

/** Codes and server messages that come from the state of the cluster, not from how this server version behaves. */
const OUTAGE_CODES = [
  'BACKUP-DIRECTORY-CHANGED',
  'BACKUP-NO-SPACE',
  'CONTAINER-BACKUP-DIRECTORY',
  'CONTAINER-DIRECTORY-UNCHECKED',
  'DATA-NO-NODE',
  'DATA-NODE-SILENT',
  'DATABASE-BUSY',
  'DATABASE-UNREACHABLE',
  'DECK-DISK-FULL',
  'DECK-STANDBY',
  'RESTORE-DIRECTORY',
  'RESTORE-DISK-FULL',
  'RESTORE-NO-NODE',
  'RESTORE-NODE-SILENT',
  'RESTORE-OFFLINE',
  'RESTORE-RIGHTS',
  'RESTORE-SPACE',
  'RESTORE-TEMP-SPACE',
  'RUN-NODE-LOST',
  'SECRET-UNREADABLE',
  'SERVER-JOB-DISK-FULL',
  'SERVER-JOB-NODE-DOWN',
  'TABLE-BACKUP-NO-LINKS',
  'TABLE-BACKUP-NO-NODE',
  'TABLE-BACKUP-NODE-DOWN',
  'TABLE-BACKUP-NODES-DOWN',
  'TABLE-BACKUP-PERMISSION',
  'TABLE-BACKUP-SPACE',
];
const OUTAGE_TEXT =
  /NotAvail|NotReady|NotLeader|UnknownLeader|InRecovery|NoPrivilege|not granted|out of memory/i;
/** A directory that the node may not use. A file that it cannot lock is Deck's doing. */
const lacksAccess = (seen: string): boolean =>
  mentionsError(seen, 'denied') && !/\block\b|S01068/i.test(seen);

/** True if the error says nothing about the server's backups, because a node, a disk or a permission was missing. */
export function isObstacle(error: unknown): boolean {
  if (!isAppError(error)) return true;
  if (isUnread(error)) return false;
  const { seen = '', keptRestarting } = error.detail;
  if (keptRestarting || isHostFailure(error.code) || (isDdbError(error) && error.code !== 'DDB-ERROR'))
    return true;
  return (
    OUTAGE_CODES.includes(error.code) ||
    OUTAGE_TEXT.test(seen) ||
    mentionsError(seen, 'full') ||
    lacksAccess(seen)
  );
}

/** True if a function that only reads could not tell. A rejected change is a result. */
export const isUnread = (error: unknown): boolean =>
  /^(?:get|list|exists|schema|version)/.test(cannotTellOf(error)?.call ?? '');

export function reasonOf(error: unknown): Reason {
  const { code, text, detail } = toAppError(error);
  return { code, text, seen: detail.seen?.slice(0, 1000), ...(isUnread(error) && { isUntold: true }) };
}

export function valuesDiffer(table: string, expected: string[], found: string[]): AppError {
  const only = (sign: string, own: string[], other: string[]) =>
    own.filter((row) => !other.includes(row)).map((row) => `${sign} ${row}`);
  return new AppError('REHEARSAL-VALUES', {
    en: `The scratch table ${table} does not hold the expected rows.`,
    zh: `临时表 ${table} 中的数据与预期不一致。`,
    seen: [
      `expected ${expected.length} rows, found ${found.length}`,
      ...only('missing:', expected, found).slice(0, 3),
      ...only('unexpected:', found, expected).slice(0, 3),
    ].join('\n'),
    remedy: {
      en: 'Send the compatibility report to DolphinDB’s support and to Deck’s maintainers.',
      zh: '请将兼容性报告发送给 DolphinDB 技术支持和 Deck 的维护者。',
    },
  });
}

export function schemeAccepted(): AppError {
  return new AppError('REHEARSAL-SCHEME', {
    en: 'The server restored a backup into a database with a different number of hash buckets, and Deck could not see the difference.',
    zh: '服务器将备份恢复到了哈希桶数不同的数据库，且 Deck 无法发现这一差异。',
    remedy: { en: 'Restore into a new database.', zh: '请恢复到新的数据库。' },
  });
}

export function tooSlow(): AppError {
  return new AppError('REHEARSAL-TIMEOUT', {
    en: 'The rehearsal made no progress for 20 minutes.',
    zh: '预演持续 20 分钟没有进展。',
    remedy: {
      en: 'Check that all data nodes are running and that their job queues are not full. Then rehearse again.',
      zh: '请确认所有数据节点均在运行且作业队列未满，然后重新预演。',
    },
  });
}

export function failedFinding(failure: CheckResult): Finding {
  const { text, seen } = failure.reason ?? {};
  const { en, zh } = describeFailure(failure);
  return finding.error('REHEARSAL-FAILED', {
    en: `${en} ${text?.en ?? ''}`.trim(),
    zh: `${zh}${text?.zh ?? ''}`,
    ...(seen && { seen }),
    remedy: {
      en: 'Open the rehearsal on the Backups → Drills page to see which restores are disabled. Fix the cause or upgrade DolphinDB, then choose “Rehearse…” there. To get your data now, start a new restore into a new database and confirm its warning.',
      zh: '请在“备份 → 恢复演练”页的备份预演中查看已停用的恢复方式。排除原因或升级 DolphinDB 后，在该页点击“预演…”。如需立即取回数据，请重新发起恢复，恢复到新的数据库并确认警告。',
      targets: ['operation rehearse', 'page upgrade'],
    },
  });
}

/** These failures show that the server's listings differ from what Deck assumes, not that a value is wrong. */
const ASSUMED: Record<string, string> = {
  'TABLE-BACKUP-INCOMPLETE': 'BAK-05',
  'RESTORE-ROWS': 'RES-04',
  'REHEARSAL-CHUNKS': 'RES-07',
};

/** Returns the finding for failures that disable a restore. It is a blocker unless all of them rest on assumptions. */
export function blockingFinding(failures: CheckResult[]): Finding | undefined {
  const assumed = ({ reason }: CheckResult): string | undefined =>
    reason?.isUntold ? 'FN-41' : ASSUMED[reason?.code ?? ''];
  const first = failures.find((failure) => !assumed(failure)) ?? failures[0];
  if (!first) return undefined;
  const assumption = assumed(first);
  if (!assumption) return failedFinding(first);
  const covers = failures.map(({ check, engine }) => `${check} ${engine}`);
  return inDoubt(asked(failedFinding(first), { accept: 'word', covers }), {
    assumption,
    because: {
      en: 'This restore is unproven on this server. It could replace good rows with incomplete ones, or damage other tables of the database.',
      zh: '此恢复方式未在该服务器上得到验证，可能用不完整的数据替换完好的数据，或损坏同库的其他表。',
    },
  });
}

export function doubtfulFinding(failures: CheckResult[]): Finding {
  const en = failures.map(({ check, engine }) => `“${checks[check].title.en}” (${engine})`).join(', ');
  const zh = failures.map(({ check, engine }) => `“${checks[check].title.zh}”（${engine}）`).join('、');
  return finding.warning('REHEARSAL-FAILED', {
    en: `The restored values may be wrong, because these rehearsal checks failed on this server: ${en}.`,
    zh: `以下预演检查项在此服务器上未通过，恢复后的值可能有误：${zh}。`,
    accept: 'read',
    remedy: {
      en: 'Check the restored values before you use them.',
      zh: '使用恢复的数据之前，请先核对其中的值。',
    },
  });
}

export function couldNotRun({ code, text, seen, isUntold }: Reason): AppError {
  return new AppError('REHEARSAL-INCOMPLETE', {
    en: `Deck could not rehearse backups and restores on this server. None of your tables was changed. ${text.en}`,
    zh: `Deck 未能在此服务器上预演备份与恢复，现有的表均未改动。${text.zh}`,
    seen: [code, seen].filter(Boolean).join('\n'),
    remedy: isUntold
      ? {
          en: 'A restore into a new database works without the rehearsal.',
          zh: '恢复到新的数据库无需预演通过。',
        }
      : {
          en: 'The rehearsal needs all data nodes, free disk space and the permission to create databases. Fix the cause, then resume the run. A restore into a new database works without it.',
          zh: '预演需要所有数据节点在线、磁盘有可用空间，且账户有权创建数据库。请排除原因后继续执行该任务。恢复到新的数据库无需预演通过。',
        },
  });
}

export function chunksUnseen(table: string): AppError {
  return new AppError('REHEARSAL-CHUNKS', {
    en: `Deck cannot find the partitions of the scratch table ${table} after it was renamed, so it could not tell whether a later backup of a restored table is complete.`,
    zh: `临时表 ${table} 重命名后，Deck 找不到它的分区，因此无法判断已恢复的表之后的备份是否完整。`,
    remedy: {
      en: 'Send the compatibility report to DolphinDB’s support and to Deck’s maintainers.',
      zh: '请将兼容性报告发送给 DolphinDB 技术支持和 Deck 的维护者。',
    },
  });
}
