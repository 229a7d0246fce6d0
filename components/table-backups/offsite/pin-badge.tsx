'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

/** Marks a pinned restore point or its copy in a list, and says why. */
export function PinBadge({ reason }: { reason: Text | undefined }): ReactNode {
  const t = useT();
  if (!reason) return null;
  return (
    <>
      {' '}
      <Badge tone="plain">{t({ en: 'pinned', zh: '已锁定' })}</Badge>
      <span className="wrap-anywhere block max-w-xs whitespace-normal text-sm text-muted">{t(reason)}</span>
    </>
  );
}
