import type { Text } from '@/lib/core/text';

function newSentences(known: string, more: string): string {
  return more
    .split(/(?<=\. |。)/)
    .filter((sentence) => !known.includes(sentence.trim()))
    .join('');
}

/** Appends a cause to an alert's message, without the sentences that the message already has. */
export function addReason({ en, zh }: Text, why: Text): Text {
  return { en: `${en} ${newSentences(en, why.en)}`.trim(), zh: zh + newSentences(zh, why.zh) };
}
