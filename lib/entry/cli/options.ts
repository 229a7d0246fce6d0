import type { Locale } from '@/lib/core/text';
import type { Invocation } from './invocation';

export interface Options {
  json: boolean;
  locale: Locale;
  out: string | undefined;
  /** For containers: the image, and the project's directory on the hosts. */
  containers?: { image: string; dir: string };
}

export async function optionsOf({ flags, locale }: Invocation): Promise<Options> {
  const { json = false, out, runtime, image, dir } = flags;
  const forContainers = [runtime, image, dir].some((value) => value !== undefined);
  return {
    json,
    locale,
    out,
    ...(forContainers && (await import('./render')).containersOf({ runtime, image, dir })),
  };
}
