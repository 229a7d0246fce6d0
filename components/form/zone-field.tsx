'use client';

import { useEffect, useId, useState } from 'react';
import { Options, TextField } from '@/components/ui/field';
import { zoneProblem } from '@/lib/core/format/typed-zone';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  name?: string;
  field?: string;
  error?: string | undefined;
  className?: string;
  value: string;
  onChange: (zone: string) => void;
}

/** A time zone with suggestions. Says what to enter instead of an unknown or ambiguous one. */
export function ZoneField({ className, value, onChange, error, ...named }: Props) {
  const t = useT();
  const list = useId();
  // The server's list differs from the browser's, so it cannot be rendered there.
  const [zones, setZones] = useState<string[]>([]);
  useEffect(() => setZones(Intl.supportedValuesOf('timeZone')), []);
  const problem = zoneProblem(value);
  return (
    <div className={className}>
      <TextField
        required
        {...named}
        autoComplete="off"
        list={list}
        label={t({ en: 'Time zone', zh: '时区' })}
        error={problem ?? error}
        value={value}
        onChange={({ target }) => onChange(target.value)}
      />
      <datalist id={list}>
        <Options of={zones} />
      </datalist>
    </div>
  );
}
