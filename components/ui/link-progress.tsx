'use client';

// biome-ignore lint/style/noRestrictedImports: part of the one link
import { useLinkStatus } from 'next/link';
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useT } from '@/lib/core/i18n/client';

/** A bar at the top of the window while the page of the link around it is loading. A quick page shows none. */
export function LinkProgress(): ReactNode {
  const t = useT();
  const { pending } = useLinkStatus();
  if (!pending) return null;
  return createPortal(
    <div
      role="progressbar"
      aria-label={t({ en: 'Loading the page', zh: '正在加载页面' })}
      className="page-progress"
    />,
    document.body,
  );
}
