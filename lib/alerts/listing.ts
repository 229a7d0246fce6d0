import type { Text } from '@/lib/core/text';
import type { Observed } from './types';

const MAX_NAMED = 5;

/** Only the message of a bad observation is ever shown. */
export const allClear = (subject: string): Observed => ({
  subject,
  state: 'good',
  message: { en: '', zh: '' },
  seen: '',
});

/** Returns an observation that is bad if anything is named. Its message lists the first few. */
export function listing(
  subject: string,
  all: string[],
  seen: string,
  message: (list: Text) => Text,
): Observed {
  if (all.length === 0) return allClear(subject);
  const names = all.toSorted();
  const shown = names.slice(0, MAX_NAMED);
  const more = names.length - shown.length;
  const list = {
    en: shown.join(', ') + (more > 0 ? ` and ${more} more` : ''),
    zh: shown.join('、') + (more > 0 ? ` 等 ${names.length} 项` : ''),
  };
  return { subject, state: 'bad', names, seen, message: message(list) };
}
