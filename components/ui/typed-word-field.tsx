'use client';

import { useT } from '@/lib/core/i18n/client';
import { TextField } from './field';

interface Props {
  word: string;
  value: string;
  onChange: (typed: string) => void;
  className?: string;
}

/** Asks the user to type a word before a destructive action. The caller compares it. */
export function TypedWordField({ word, onChange, ...rest }: Props) {
  const t = useT();
  return (
    <TextField
      label={t({ en: `Type “${word}” to confirm`, zh: `输入“${word}”以确认` })}
      onChange={(event) => onChange(event.target.value)}
      autoComplete="off"
      mono
      {...rest}
    />
  );
}
