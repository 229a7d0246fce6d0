import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';

/** Returns LOG-ROTATED: the file that was being read is no longer there. */
export function rotated(location: string): AppError {
  return new AppError('LOG-ROTATED', {
    en: `${location} was rotated or replaced after you opened it.`,
    zh: `${location} 在您打开之后已被轮转或替换。`,
    remedy: { en: 'Reload the newest lines.', zh: '请重新查看最新日志。' },
  });
}

/** Returns LOG-MISSING for a file that is not on the host. */
export function missing(location: string, address: string): AppError {
  return new AppError('LOG-MISSING', {
    en: `${address} has no file ${location}.`,
    zh: `${address} 上没有文件 ${location}。`,
    remedy: {
      en: 'Either the node has never started on this host, its log was removed, or its logFile parameter points to another file.',
      zh: '该节点可能从未启动、日志已被清理，或 logFile 指向了其他位置。',
    },
  });
}

/** Returns LOG-DENIED for a file that the host's SSH user cannot read. */
export function denied(location: string, address: string): AppError {
  return new AppError('LOG-DENIED', {
    en: `Deck has no permission to read ${location} on ${address}.`,
    zh: `Deck 无权读取 ${address} 上的 ${location}。`,
    remedy: {
      en: 'Give the user that Deck works as on this host read access to the log, or use a credential for the user that runs DolphinDB.',
      zh: '请为 Deck 在该主机上所用的用户授予读取权限，或改用运行 DolphinDB 的用户的凭据。',
    },
  });
}

/** Returns LOG-SEARCH-SLOW: the search on the host timed out. */
export function searchSlow(address: string, seconds: number): AppError {
  return new AppError('LOG-SEARCH-SLOW', {
    en: `The log search on ${address} did not finish within ${seconds} s.`,
    zh: `${address} 未能在 ${seconds} 秒内完成日志检索。`,
    remedy: {
      en: 'To shorten the search, first choose a time with “Go to time”. Deck then searches only the log lines before that time.',
      zh: '请先输入时间并点击“跳转”，以缩小检索范围。Deck 将只检索该时间之前的日志。',
    },
  });
}

/** Returns LOG-NO-FILE: the server reports no log file. */
export function noServerLog(alias: string): AppError {
  return new AppError('LOG-NO-FILE', {
    en: `DolphinDB reports that node ${alias} has no log file.`,
    zh: `DolphinDB 报告节点 ${alias} 没有日志文件。`,
  });
}

/** Returns LOG-READ-FAILED: a program that reads or searches the log has failed. */
export function readFailed(location: string, address: string, seen: string): AppError {
  const reason = show(seen.split(': ').at(-1) ?? '');
  return new AppError('LOG-READ-FAILED', {
    en: `Deck could not finish reading ${location} or one of its rotated files on ${address}: ${reason}.`,
    zh: `Deck 未能完整读取 ${address} 上的 ${location} 或其轮转文件：${reason}。`,
    seen,
    remedy: {
      en: 'Fix what the host reports, and try again. Move a damaged rotated file out of the log directory.',
      zh: '请按主机的报错处理后重试。如果轮转文件已损坏，请将其移出日志目录。',
    },
  });
}
