import type { Locale } from '@/lib/core/text';
import type { Flags } from './usage';

/** How a command was called. */
export interface Invocation {
  argument: string | undefined;
  flags: Flags;
  locale: Locale;
}
