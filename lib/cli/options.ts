import type { Locale } from '@/lib/core/text';

export interface Options {
  json: boolean;
  locale: Locale;
  out: string | undefined;
  /** For containers: the image, and the project's directory on the hosts. */
  containers?: { image: string; dir: string };
}
