import type { Text } from '@/lib/core/text';

/** Labels of audit outcomes. "Rejected" is what an approver does. */
export const outcomeWords: Record<string, Text> = {
  ok: { en: 'done', zh: '成功' },
  refused: { en: 'refused by Deck', zh: '被 Deck 拒绝' },
  begun: { en: 'started', zh: '已开始' },
  failed: { en: 'failed', zh: '失败' },
};

/** They only start a run, whose end has its own entry. Releases up to 0.12 stored them as `ok`. */
export const STARTS = ['run.create', 'run.resume', 'change.started'];

export const outcomeOf = ({ action, outcome }: { action: string; outcome: string }): string =>
  outcome === 'ok' && STARTS.includes(action) ? 'begun' : outcome;

/** Returns a Prisma filter for the entries for which `outcomeOf` returns this outcome. */
export function outcomeIs(outcome: string): object {
  const storedAsOk = { outcome: 'ok', action: { in: STARTS } };
  return outcome === 'begun' ? { OR: [{ outcome }, storedAsOk] } : { outcome, NOT: storedAsOk };
}
