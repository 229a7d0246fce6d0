import type { Finding, Question } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import type { Remedy } from '@/lib/core/text';

const unanswered: Remedy = {
  en: 'Deck cannot verify this upgrade requirement, so you must confirm it yourself. Run the upgrade checks again, then confirm the requirement.',
  zh: 'Deck 无法验证这项升级条件，需要您自行确认。请重新执行升级检查，然后确认该项。',
  targets: ['field consent.accepted'],
};

/** Builds a statement that the user must confirm because Deck cannot check it. */
export function ask(code: string, en: string, zh: string, kind: Pick<Question, 'routine'> = {}): Finding {
  return finding.warning(code, { en, zh, accept: 'answer', remedy: unanswered, ...kind });
}
