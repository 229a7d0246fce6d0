// Marks the errors that mean "cannot tell", so that no caller takes them for a fault of the cluster.
import { type CannotTell, checkOf, unclearReply } from '@/lib/core/findings/cannot-tell';
import { joinTexts } from '@/lib/core/text';
import { DdbError, isDdbError } from './errors';
import { redactError } from './redact';
import { functionsIn, shapeFault, shapeOf, touchesRows } from './reply-shape';
import { isMisfit, reasonIn } from './server-faults';
import type { DdbColumn, DdbValue } from './value';

const REASON_CHARS = 300;

function about(request: string, reply: string): CannotTell {
  const used = functionsIn(request);
  const call = used.find(checkOf) ?? used[0] ?? (/^\w+$/.test(request) ? request : 'script');
  return unclearReply(call, reply);
}

/** Returns the error for a reply that Deck cannot read. `how` says what was wrong with it, in English. */
export function unreadableReply(request: string, how: string, columns?: DdbColumn[]): DdbError {
  const cannotTell = about(request, how);
  return new DdbError('DDB-ERROR', {
    en: `Deck cannot read the result of ${cannotTell.call} (${how}).`,
    zh: `Deck 无法解析 ${cannotTell.call} 的返回结果（${how}）。`,
    seen: how,
    remedy: { en: 'Run the cluster’s compatibility check.', zh: '请运行该集群的兼容性检查。' },
    cannotTell,
    unread: { columns },
  });
}

function marked(request: string, error: unknown): unknown {
  if (!isDdbError(error, 'DDB-ERROR', 'DDB-UNKNOWN-FUNCTION') || !error.detail.seen) return error;
  const { seen } = error.detail;
  if (error.unread) return unreadableReply(request, seen);
  if (!isMisfit(request, seen)) return error;
  const cannotTell = about(request, redactError(reasonIn(seen)).slice(0, REASON_CHARS));
  const { call } = cannotTell;
  return new DdbError(error.code, {
    ...joinTexts({ en: `Deck’s call of ${call} failed.`, zh: `Deck 调用 ${call} 失败。` }, error.text),
    seen,
    refId: error.refId,
    remedy: {
      en: 'This server may differ from what Deck expects. Run the cluster’s compatibility check.',
      zh: '该服务器的行为可能与 Deck 的预期不同，请运行该集群的兼容性检查。',
    },
    cannotTell,
  });
}

/** Returns the reply to one of Deck's own requests, or throws. `request` is a function's name, or a script. */
export async function understood(request: string, pending: Promise<DdbValue>): Promise<DdbValue> {
  const reply = await pending.catch((error: unknown) => Promise.reject(marked(request, error)));
  const fault = touchesRows(request) ? undefined : shapeFault(request, reply);
  if (fault) throw unreadableReply(request, fault, shapeOf(reply));
  return reply;
}
