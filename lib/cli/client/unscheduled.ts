// Deck's remedies for a freeze suggest a start time. A command of several dependent runs cannot take one.
import type { Remedy, Text } from '@/lib/core/text';

const REMEDIES: Record<string, Text> = {
  'CHANGE-FROZEN': {
    en: 'Repeat this command after the freeze. An administrator can override the freeze with --override-freeze REASON.',
    zh: '请在冻结期结束后重新执行此命令。管理员可以用 --override-freeze 填写原因后强制执行。',
  },
  'CHANGE-FREEZE-AHEAD': {
    en: 'If the run must not overlap the freeze, run this command after the freeze.',
    zh: '如果任务不能延续到冻结时段，请在冻结结束后再执行此命令。',
  },
  'CHANGE-OVERRIDE-FORBIDDEN': {
    en: 'Ask an administrator of the cluster to run this command, or repeat it after the freeze.',
    zh: '请联系该集群的管理员执行此命令，或在冻结结束后重新执行。',
  },
};

/** A reviver for `JSON.parse` that gives errors and findings a remedy without --start-at. */
export function withoutStartTime(_key: string, value: unknown): unknown {
  const { code, rule, remedy } = (value ?? {}) as { code?: string; rule?: string; remedy?: Remedy };
  const own = remedy && REMEDIES[code ?? rule ?? ''];
  return own ? { ...(value as object), remedy: own } : value;
}
