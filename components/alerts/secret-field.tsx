'use client';

import { NewPasswordField } from '@/components/ui/new-password-field';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  label: string;
  help?: string;
  field: string;
  /** A secret is already stored. It is never shown. */
  stored: boolean;
  value: string;
  drop: boolean;
  onChange: (value: string) => void;
  onDrop: (drop: boolean) => void;
}

/** A secret that can be typed, kept as it is stored, or removed. */
export function SecretField({ label, help, field, stored, value, drop, onChange, onDrop }: Props) {
  const t = useT();
  const kept = t({
    en: 'Leave this field empty to keep the current password or signing key.',
    zh: '留空则保留已保存的值。',
  });
  return (
    <div className="flex flex-col gap-1">
      <NewPasswordField
        label={label}
        field={field}
        value={value}
        disabled={drop}
        onChange={(e) => onChange(e.target.value)}
        help={[help, stored ? kept : ''].filter(Boolean).join(' ') || undefined}
      />
      {stored ? (
        <label className="flex items-center gap-2 text-sm">
          <input type="checkbox" checked={drop} onChange={(e) => onDrop(e.target.checked)} />
          {t({ en: 'Remove the saved value', zh: '删除已保存的值' })}
        </label>
      ) : null}
    </div>
  );
}
