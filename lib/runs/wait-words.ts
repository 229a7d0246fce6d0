import type { Text } from '@/lib/core/text';
import type { WaitView } from './view';

/** Shorter waits are not shown, because most end within seconds. */
export const NOTABLE_WAIT_MS = 10_000;

export const skipCovers = (check: string): Text => ({
  en: `Skipping covers the check “${check}” for the rest of this run, wherever it cannot tell.`,
  zh: `跳过后，本任务余下步骤中“${check}”检查无法判断时，Deck 均不再询问。`,
});

/** Says what a run waits or waited for, on its page, in its log and on the command line. */
export function waitSentence({ state, what, skippedBy, check }: WaitView): Text {
  if (state === 'waiting')
    return { en: `Deck is waiting for ${what.en}.`, zh: `Deck 正在等待：${what.zh}。` };
  if (state === 'failed')
    return { en: `Deck gave up waiting for ${what.en}.`, zh: `Deck 未能等到：${what.zh}。` };
  if (check && !skippedBy)
    return {
      en: `Deck did not wait for ${what.en}, because it cannot tell and an administrator has waived the check “${check}”.`,
      zh: `Deck 无法判断，且管理员已豁免“${check}”检查，因此未等待：${what.zh}。`,
    };
  return {
    en: `${skippedBy} chose to continue without waiting for ${what.en}.`,
    zh: `${skippedBy} 已跳过等待：${what.zh}。`,
  };
}
