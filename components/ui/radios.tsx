'use client';

import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

interface Props<Value extends string> {
  name: string;
  words: Record<Value, Text>;
  value: Value;
  onChange: (value: Value) => void;
}

/** Radio buttons for labelled values. */
export function Radios<Value extends string>({ name, words, value, onChange }: Props<Value>) {
  const t = useT();
  return (Object.keys(words) as Value[]).map((each) => (
    <label key={each} className="flex items-center gap-2">
      <input type="radio" name={name} checked={each === value} onChange={() => onChange(each)} />
      {t(words[each])}
    </label>
  ));
}
