'use client';

import type { ReactNode } from 'react';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';

/** Follows a run of an upgrade that has been finalized, rolled back or closed. */
export function ClosedUpgrade({ clusterId, current }: { clusterId: string; current: string }): ReactNode {
  const t = useT();
  return (
    <Notice
      title={t({
        en: `No upgrade is open. The cluster’s package is ${current}.`,
        zh: `没有待处理的升级。集群当前的安装包为 ${current}。`,
      })}
      action={
        <Link className={buttonClass('primary', true)} href={`/clusters/${clusterId}`}>
          {t({ en: 'See the cluster', zh: '查看集群' })}
        </Link>
      }
    />
  );
}
