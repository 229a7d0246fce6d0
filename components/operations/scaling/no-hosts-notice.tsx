'use client';

import type { ReactNode } from 'react';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';

/** For users who operate this cluster, but may not add hosts to Deck. */
export function NoHostsNotice(): ReactNode {
  const t = useT();
  return (
    <Notice>
      {t({
        en: 'Not enough hosts are ready for this change. Ask an operator of all clusters to add one.',
        zh: '可用的主机不足。请联系对全部集群具有操作员角色的用户添加主机。',
      })}
    </Notice>
  );
}
