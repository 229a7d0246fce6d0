'use client';

import { X } from 'lucide-react';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

interface Props {
  onClose: () => void;
  label?: Text;
}

/** The X button that dismisses something. */
export function CloseButton({ onClose, label = { en: 'Close', zh: '关闭' } }: Props) {
  const t = useT();
  return (
    <button
      type="button"
      onClick={onClose}
      aria-label={t(label)}
      className="touch rounded p-1 hover:bg-raised"
    >
      <X aria-hidden className="mx-auto size-4" />
    </button>
  );
}
