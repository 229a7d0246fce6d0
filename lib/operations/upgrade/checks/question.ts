import type { Finding, Question } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';

/** Builds a statement that the user must confirm because Deck cannot check it. */
export function ask(code: string, en: string, zh: string, kind: Pick<Question, 'routine'> = {}): Finding {
  return finding.warning(code, { en, zh, accept: 'answer', ...kind });
}
