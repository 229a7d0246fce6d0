'use client';

import type { ReactNode } from 'react';
import { Dialog } from '@/components/ui/dialog';
import { lazily } from '@/components/ui/lazily';
import { Spinner } from '@/components/ui/spinner';
import { useT } from '@/lib/core/i18n/client';

const ConnectPanel = lazily(() => import('./connect-panel'), <Spinner />);

interface Props {
  clusterId: string;
  name: string;
  onClose: () => void;
}

export function ConnectDialog({ clusterId, name, onClose }: Props): ReactNode {
  const t = useT();
  return (
    <Dialog
      open
      wide
      onClose={onClose}
      title={t({ en: `How to connect to ${name}`, zh: `${name} 的连接方式` })}
    >
      <ConnectPanel clusterId={clusterId} />
    </Dialog>
  );
}
