import { AppError, refusalOf } from '@/lib/core/errors/errors';
import {
  type Consent,
  isCovered,
  openQuestions,
  outdatedTokens,
  stakesIn,
} from '@/lib/core/findings/consent';
import { type Finding, forbids, type Question } from '@/lib/core/findings/finding';
import { joinTexts, type Text } from '@/lib/core/text';
import { codeIsNotEnough, sentences } from './words';

/** A question’s own remedy is only advice. This says how to confirm. */
const reviewAgain = {
  en: 'Review the operation again and confirm it. In the API, send `consent`.',
  zh: '请重新检查并确认该操作。通过 API 调用时请提供 `consent`。',
};

/**
 * Rejects a confirmation whose facts have changed since the review. It keeps the finding's code, because scripts rely
 * on it.
 */
export const factsChanged = ({ rule, message, seen }: Finding): AppError =>
  new AppError(rule, {
    en: `Nothing was deleted or changed, because the facts have changed since the review.\n${message.en}`,
    zh: `检查之后情况已发生变化，因此未删除或更改任何内容。\n${message.zh}`,
    ...(seen && { seen }),
    remedy: {
      en: 'Review the operation again, and confirm what it shows now. If clients keep writing to this data, stop them first.',
      zh: '请重新检查该操作，并确认其当前显示的内容。如有客户端持续写入这些数据，请先停止写入。',
    },
  });

function remedyOf(item: Question, consent: Consent): Text {
  if (consent.accepted.includes(item.rule) && !isCovered(item, consent, undefined)) return codeIsNotEnough;
  return item.remedy && item.accept !== 'word' ? item.remedy : sentences(item.remedy, reviewAgain);
}

/** Returns the error for a review's blockers and unaccepted questions, if it has any. `name` is the cluster's. */
export function refusalFor(findings: Finding[], consent: Consent, name: string): AppError | undefined {
  const blockers = findings.filter(forbids);
  const open = openQuestions(findings, consent, name);
  const outdated = outdatedTokens(findings, consent);
  const changed = open.find((each) => stakesIn(outdated, each).length > 0);
  if (changed && blockers.length === 0) return factsChanged(changed);
  const against = [...blockers, ...open.map((each) => ({ ...each, remedy: remedyOf(each, consent) }))];
  return against.length > 0 ? refusalOf(against) : undefined;
}

const unconfirmed: Text = { en: 'The review was not confirmed.', zh: '检查结果未经确认。' };

/** Returns a refusal as the audit log tells it. A question's own text would read as if it had blocked the start. */
export const auditedRefusal = (
  { code, text }: AppError,
  findings: Finding[],
): Pick<AppError, 'code' | 'text'> => ({
  code,
  text: findings.some(forbids) ? text : joinTexts(unconfirmed, text),
});
