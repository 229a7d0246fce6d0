import type { Text } from '@/lib/core/text';

/** An error of usage or input that ends the command with exit code 2 and one clear line. */
export class UsageError extends Error {
  override name = 'UsageError';
  readonly text: Text;

  /** A string is already in the user's language. */
  constructor(text: Text | string) {
    super(typeof text === 'string' ? text : text.en);
    this.text = typeof text === 'string' ? { en: text, zh: text } : text;
  }
}
