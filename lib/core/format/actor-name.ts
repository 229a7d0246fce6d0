import type { Text } from '@/lib/core/text';

/** Deck stores the user of an API token as `carol (API token ci)`. Returns such a name in both languages. */
export const actorName = (name: string): Text => ({
  en: name,
  zh: name.replace(/ \(API token (.*)\)$/s, '（API 令牌 $1）'),
});
