import type { Text } from '@/lib/core/text';

/** Their messages give the same states and counts in words. */
const RESTATED = ['node-down', 'host-unreachable', 'no-leader', 'quorum-lost', 'quorum-at-risk'];

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+(?:\.\d+)*/gu) ?? [];

/** Returns what the observed values add to a message, for people to read. Programs get `seen` whole. */
export function addedEvidence({
  rule,
  message,
  seen = '',
}: {
  rule: string;
  message: Text;
  seen?: string | undefined;
}): string {
  if (RESTATED.includes(rule)) return '';
  // The message has the percentage.
  if (rule === 'disk-low') return seen.replace(/^[\d.]+ %,? /, '');
  // A log line is a quotation, even if the pattern is named after it.
  if (rule === 'log-line') return seen;
  const said = new Set(wordsOf(message.en));
  return wordsOf(seen).every((word) => said.has(word)) ? '' : seen;
}
