import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { isLookupFailure, unresolvedByDeck } from '@/lib/core/errors/name-lookup';
import { DdbError } from './errors';
import { type Dial, MAX_ANSWER_BYTES } from './socket';

interface Where {
  site: string;
  dial: Dial;
}

const notDolphin = {
  en: 'Check that this is the address and port of a DolphinDB node.',
  zh: '请确认该地址与端口属于 DolphinDB 节点。',
};

function systemCause(error: unknown): { code?: string; message?: string } {
  let at = error as { cause?: unknown; code?: unknown; message?: string } | undefined;
  let last: { code?: string; message?: string } = {};
  for (let depth = 0; at && depth < 4; depth++) {
    // Only the messages of Node and ws are in English and contain no local time.
    if (typeof at.code === 'string') last = { code: at.code, message: at.message };
    else if (/^(Unexpected server response|Opening handshake|Invalid |self.signed)/i.test(at.message ?? '')) {
      last = { message: at.message };
    }
    at = at.cause as typeof at;
  }
  return last;
}

function faultError({ site, dial }: Where): DdbError | undefined {
  if (!dial.fault) return undefined;
  if (dial.fault === 'extra-answer') {
    return new DdbError('DDB-CLOSED', {
      en: `${site} sent an unexpected response, so Deck closed the connection.`,
      zh: `${site} 返回了非预期的响应，Deck 已关闭连接。`,
    });
  }
  return new DdbError('DDB-UNREACHABLE', {
    en: `The service at ${site} is not a DolphinDB node.`,
    zh: `${site} 上监听的不是 DolphinDB 节点。`,
    seen: dial.fault,
    remedy: notDolphin,
  });
}

/** Wraps the error of the tunnel that the connection was to use. */
function unreachableThrough(site: string, { text, detail: { seen, remedy } }: AppError): DdbError {
  return new DdbError('DDB-UNREACHABLE', {
    en: `Cannot reach a DolphinDB node at ${site}: ${text.en}`,
    zh: `无法连接 ${site} 上的 DolphinDB 节点：${text.zh}`,
    seen,
    remedy,
  });
}

/** Returns the error for a failed connection attempt, including the system error. */
export function unreachable(where: Where, error: unknown): DdbError {
  if (isAppError(error)) return unreachableThrough(where.site, error);
  const { code, message } = systemCause(error);
  const fault = faultError(where);
  if (fault) return fault;
  const isHttp = /Unexpected server response|^HPE_|^WS_ERR/.test(`${code ?? message}`);
  return new DdbError('DDB-UNREACHABLE', {
    en: `Cannot reach a DolphinDB node at ${where.site}.`,
    zh: `无法连接 ${where.site} 上的 DolphinDB 节点。`,
    seen: code && message && !message.includes(code) ? `${code}: ${message}` : (message ?? code),
    remedy: isHttp
      ? notDolphin
      : {
          en: 'Check that the node is running and that no firewall blocks the port.',
          zh: '请检查节点是否在运行，以及端口是否被防火墙拦截。',
        },
    ...(isLookupFailure(code) &&
      unresolvedByDeck(/^getaddrinfo \w+ (\S+)/.exec(message ?? '')?.[1] ?? where.site)),
  });
}

/** Returns the error for a connection that timed out: the peer did not respond, or stopped partway. */
export function connectTimeout(where: Where, timeoutMs: number): DdbError {
  const seconds = timeoutMs / 1000;
  if (!where.dial.connected) {
    return new DdbError('DDB-UNREACHABLE', {
      en: `${where.site} did not respond within ${seconds} s.`,
      zh: `${where.site} 在 ${seconds} 秒内没有响应。`,
      seen: 'no TCP connection',
      remedy: {
        en: 'Check that the host is up, and that no firewall drops the traffic.',
        zh: '请检查主机是否在线，以及流量是否被防火墙丢弃。',
      },
      ...(where.dial.isResolving && { ...unresolvedByDeck(where.site), seen: 'name lookup timed out' }),
    });
  }
  return new DdbError('DDB-TIMEOUT', {
    en: `${where.site} accepted the connection but did not complete the handshake within ${seconds} s.`,
    zh: `${where.site} 已接受连接，但 ${seconds} 秒内没有完成握手。`,
    site: where.site,
    remedy: notDolphin,
  });
}

/** Returns the error for a call that took longer than its deadline. */
export function callTimeout(site: string, what: string, timeoutMs: number, sent: boolean): DdbError {
  const seconds = timeoutMs / 1000;
  return new DdbError('DDB-TIMEOUT', {
    en: `${what} on ${site} did not respond within ${seconds} s.`,
    zh: `${site} 上的 ${what} 在 ${seconds} 秒内没有返回。`,
    seen: sent ? 'sent, no answer' : 'not sent: an earlier call was still running',
    site,
    isUnsent: !sent,
  });
}

/** Returns the error for a connection that closed before the response arrived. */
export function connectionLost(where: Where, error?: unknown): DdbError {
  const { code, message } = systemCause(error);
  if (code === 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH') {
    const limit = MAX_ANSWER_BYTES / 2 ** 20;
    return new DdbError('DDB-TOO-LARGE', {
      en: `The result is larger than ${limit} MB.`,
      zh: `返回结果超过 ${limit} MB。`,
      remedy: {
        en: 'Assign the result to a variable and view it page by page, or select fewer rows.',
        zh: '请将结果保存到变量后分页查看，或减少查询行数。',
      },
    });
  }
  return faultError(where) ?? connectionClosed(where.site, code ?? message);
}

export function connectionClosed(site: string, seen?: string): DdbError {
  return new DdbError('DDB-CLOSED', {
    en: `The connection to ${site} was closed.`,
    zh: `与 ${site} 的连接已断开。`,
    seen,
  });
}

/** Returns the error for bytes that are not a DolphinDB object. */
export function unreadableAnswer(site: string, error: unknown): DdbError {
  return new DdbError('DDB-ERROR', {
    en: `Cannot parse the response from ${site}.`,
    zh: `无法解析 ${site} 返回的内容。`,
    seen: error instanceof RangeError ? error.message : 'unknown object type',
    unread: {},
  });
}

export function cancelled(site: string): DdbError {
  return new DdbError('DDB-CANCELLED', {
    en: `The request to ${site} was cancelled.`,
    zh: `${site} 上的调用已取消。`,
  });
}

export function nulInScript(): DdbError {
  return new DdbError('DDB-ERROR', {
    en: 'The script contains a NUL character.',
    zh: '脚本中包含 NUL 字符。',
  });
}
