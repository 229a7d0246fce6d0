'use client';

import { useT } from '@/lib/core/i18n/client';
import { Button } from './button';

export interface Paging {
  offset: number;
  shown: number;
  total: number;
  size: number;
  busy?: boolean;
  onGo: (offset: number) => void;
}

/** Buttons for the previous and next page of rows. */
export function PageButtons({ offset, shown, total, size, busy, onGo }: Paging) {
  const t = useT();
  const first = offset === 0 && t({ en: 'This is the first page.', zh: '已是第一页。' });
  const last = offset + shown >= total && t({ en: 'This is the last page.', zh: '已是最后一页。' });
  return (
    <>
      <Button small blocked={first} busy={busy} onClick={() => onGo(Math.max(0, offset - size))}>
        {t({ en: 'Previous', zh: '上一页' })}
      </Button>
      <Button small blocked={last} busy={busy} onClick={() => onGo(offset + shown)}>
        {t({ en: 'Next', zh: '下一页' })}
      </Button>
    </>
  );
}
