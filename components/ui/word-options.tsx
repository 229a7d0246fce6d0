'use client';

import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

interface Props<Value extends string> {
  words: Record<Value, Text>;
  /** The values to offer, in order. Defaults to all, in their declared order. */
  of?: readonly Value[];
}

/** Select options for labelled values. */
export function WordOptions<Value extends string>({ words, of }: Props<Value>) {
  const t = useT();
  return (of ?? (Object.keys(words) as Value[])).map((value) => (
    <option key={value} value={value}>
      {t(words[value])}
    </option>
  ));
}
