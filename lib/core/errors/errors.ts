import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { joinTexts, type Remedy, type Text } from '@/lib/core/text';
import { isDiskFull } from './system-errors';
import { logUnexpected, noteUnexpected } from './unexpected';

/**
 * What code needs to know about an error besides its code. Decisions read these fields and never the message, so
 * that it can be reworded. Runs store only `startCause`, and only `requestId`, `isTemporary` and `current` are sent to clients.
 */
export interface ErrorFacts {
  /** The error only means that a check has no answer. */
  cannotTell?: CannotTell | undefined;
  /** NOT-FOUND: the item may exist, but the user may not see it. */
  isHidden?: boolean;
  /** CHANGE-REQUESTED: the request that waits for approval. */
  requestId?: string;
  /** AUTH-REQUIRED: whether the rejected token can work again. */
  isTemporary?: boolean;
  /** SAVE-OUTDATED: what the save would have replaced, without secrets. */
  current?: { version: string; value: unknown };
  /** A failed start: the known cause in English, without the node and how it failed. Empty if there is none. */
  startCause?: string;
  /** SSH-UNREACHABLE: the system's error code, such as ENOTFOUND, or its message if Deck does not know the code. */
  systemError?: string;
  /** RESTORE-POINT-DAMAGED: the bad files, and folders such as `data/NAME/` that may have more. */
  badFiles?: string[];
  /** RESTORE-POINT-DAMAGED: the off-site target's key does not open a file. */
  isWrongKey?: boolean;
  /** SERVER-JOB-FAILED: the job never finished, because its node kept restarting. */
  keptRestarting?: boolean;
}

/** An error that a user may see: a stable code, what happened and what to do, in both languages. */
export class AppError extends Error {
  override name = 'AppError';
  /** Recognises the class across Next's module graphs, where `instanceof` fails. */
  readonly isDeckError = true;
  readonly text: Text;
  readonly detail: ErrorFacts & {
    remedy?: Remedy;
    seen?: string;
    fields?: Record<string, Text>;
    cause?: unknown;
  };
  constructor(
    readonly code: string,
    { en, zh, ...detail }: Text & AppError['detail'],
  ) {
    super(`${code}: ${en}`, { cause: detail.cause });
    this.text = { en, zh };
    this.detail = detail;
  }
}

/** Returns an error's message and remedy combined, for displays that show a single text. */
export function messageAndRemedy({ text, detail: { remedy } }: Pick<AppError, 'text' | 'detail'>): Remedy {
  return remedy ? joinTexts(text, remedy) : text;
}

/** Returns whether something thrown is meant for users. */
export function isAppError(error: unknown): error is AppError {
  return error instanceof Error && (error as Partial<AppError>).isDeckError === true;
}

const databaseBusy = {
  code: 'DATABASE-BUSY',
  text: { en: 'Deck timed out while writing to its own database.', zh: 'Deck 写入自身数据库超时。' },
  remedy: {
    en: 'If another program, such as a backup tool or an SQL shell, has locked Deck’s database, close that program. Then try again.',
    zh: '如有备份工具或 SQL 命令行等程序锁定了 Deck 的数据库，请关闭该程序后重试。',
  },
};

const databaseFailing = {
  code: 'DATABASE-UNREACHABLE',
  text: { en: 'Deck cannot read or write its own database.', zh: 'Deck 无法读写自身的数据库。' },
  remedy: {
    en: 'Check that the disk of Deck’s database is working, writable and not full. Deck then continues automatically. If Deck’s log says that the database is damaged, restore a backup of Deck.',
    zh: '请确认 Deck 数据库所在的磁盘工作正常、可写且未满，之后 Deck 会自动继续。若 Deck 的日志显示数据库已损坏，请恢复 Deck 的备份。',
  },
};

/** The message shown while Deck's own disk is full. */
export const diskFull = {
  code: 'DECK-DISK-FULL',
  text: {
    en: 'Deck’s own disk is full. Until you free up space, running operations are paused and you cannot make changes.',
    zh: 'Deck 自身的磁盘空间已满。释放空间之前无法进行任何更改，正在执行的任务也会暂停。',
  },
  remedy: {
    en: 'Free up space on the disk that holds Deck’s data directory. Deck then continues automatically.',
    zh: '请在 Deck 数据目录所在的磁盘上释放空间，之后 Deck 会自动继续。',
  },
};

/** The message shown while PostgreSQL is not responding. */
export const databaseUnreachable = {
  code: 'DATABASE-UNREACHABLE',
  text: { en: 'Deck cannot reach its own database.', zh: 'Deck 无法连接自身的数据库。' },
  remedy: {
    en: 'Check PostgreSQL and the network connection to it. See Deck’s log for the cause. Your DolphinDB clusters keep running, and Deck resumes work automatically when PostgreSQL is reachable again.',
    zh: '请检查 PostgreSQL 及其网络连接，具体原因见 Deck 的日志。DolphinDB 集群不受影响，PostgreSQL 恢复后 Deck 会自动继续。',
  },
};

/** The message shown while PostgreSQL responds but rejects writes. */
export const databaseReadOnly = {
  code: 'DATABASE-UNREACHABLE',
  text: { en: 'Deck’s own database is read-only.', zh: 'Deck 自身的数据库处于只读状态。' },
  remedy: {
    en: 'Check that DECK_DATABASE_URL includes the primary PostgreSQL server and that default_transaction_read_only is off. Your DolphinDB clusters keep running, and Deck resumes work automatically when PostgreSQL accepts writes again.',
    zh: '请确认 DECK_DATABASE_URL 包含 PostgreSQL 主库，且 default_transaction_read_only 已关闭。DolphinDB 集群不受影响，PostgreSQL 恢复写入后 Deck 会自动继续。',
  },
};

/** Returns the message for a failure to use PostgreSQL. The SQLSTATE for "read-only" may be several causes deep. */
export function databaseProblem(error: unknown): typeof databaseUnreachable {
  if (!error) return databaseUnreachable;
  const { code, originalCode, message, cause } = error as Record<string, unknown>;
  // Prisma drops the cause of the adapter's error, and keeps only its message.
  if (String(message).endsWith(databaseReadOnly.text.en)) return databaseReadOnly;
  return (originalCode ?? code) === '25006' ? databaseReadOnly : databaseProblem(cause);
}

export function isDatabaseUnreachable(error: unknown): boolean {
  return (error as { code?: unknown } | null)?.code === databaseUnreachable.code;
}

/** Prisma's codes for a write that timed out, and for a deadlock. */
const lateCodes: unknown[] = ['P1008', 'P2034'];
/** Prisma gives these the same code as a misused transaction, which no retry cures. */
const LATE_TRANSACTION = /Unable to start a transaction|expired transaction/;
/** Each layer wraps these errors in its own way, but keeps SQLite's words or PostgreSQL's SQLSTATE. */
const LOCKED = /database (table )?is locked|locking protocol|(^|Code: `)(55P03|57014|40P01|40001)\b/;
const FAILING =
  /disk I\/O error|readonly database|unable to open database file|disk image is malformed|file is not a database|^(5[38]|XX)\w{3} |Code: `(5[38]|XX)\w{3}`/;

/** Returns whether a code says that Deck cannot use its own database or disk. Waiting may help. */
export const isDatabaseCode = (code: string): boolean =>
  [databaseBusy, databaseUnreachable, diskFull].some((each) => each.code === code);

function databaseMessage(error: unknown): typeof diskFull | undefined {
  if (isDatabaseUnreachable(error)) return databaseProblem(error);
  if (isDiskFull(error)) return diskFull;
  const { code, message, cause } = Object(error);
  const words = `${cause?.originalCode} ${message}`;
  if (lateCodes.includes(code) || LATE_TRANSACTION.test(words) || LOCKED.test(words)) return databaseBusy;
  return FAILING.test(words) ? databaseFailing : undefined;
}

/** Returns the error for users if Deck's own database or disk is at fault, and not the query. */
export function databaseFaultOf(error: unknown): AppError | undefined {
  if (isAppError(error)) return isDatabaseCode(error.code) ? error : undefined;
  const known = databaseMessage(error);
  if (known?.code === databaseUnreachable.code) logUnexpected(error, () => known.code);
  return known && new AppError(known.code, { ...known.text, remedy: known.remedy, cause: error });
}

/** Returns whether a code stands for an internal error. Each has its log entry's id, so they cannot be listed. */
export const isUnexpected = (code: string): boolean => code.startsWith('UNEXPECTED-');

/** Converts anything thrown to an AppError. An internal error is logged here, and replaced by the id of its entry. */
export function toAppError(error: unknown): AppError {
  if (isAppError(error)) return error;
  noteUnexpected(error);
  const fault = databaseFaultOf(error);
  if (fault) return fault;
  const id = logUnexpected(error, (fresh) => `UNEXPECTED-${fresh}`).replace('UNEXPECTED-', '');
  return new AppError(`UNEXPECTED-${id}`, {
    en: `Unexpected error ${id}. See Deck’s log for details.`,
    zh: `发生意外错误 ${id}，详情见 Deck 的日志。`,
    cause: error,
  });
}

/** Returns anything thrown as a finding. */
export function findingOf(error: unknown): Finding {
  const { code, text, detail } = toAppError(error);
  return finding.error(code, {
    ...text,
    ...(detail.seen && { seen: detail.seen }),
    ...(detail.remedy && { remedy: detail.remedy }),
  });
}

/** Turns the error of a check into its result: `await check().catch(asCannotTell)`. */
export function asCannotTell(error: unknown): CannotTell {
  const { text, detail } = toAppError(error);
  return { because: text, ...(detail.seen && { seen: detail.seen }) };
}

/** Returns findings as one error: the first with its remedy, the others as details. */
export function refusalOf([first, ...others]: Finding[]): AppError {
  if (!first) throw new Error('refused without a reason');
  const seen = [first.seen, ...others.map(({ rule, message }) => `${rule}: ${message.en}`)].filter(Boolean);
  return new AppError(first.rule, {
    ...first.message,
    ...(first.remedy && { remedy: first.remedy }),
    ...(seen.length > 0 && { seen: seen.join('\n') }),
  });
}
