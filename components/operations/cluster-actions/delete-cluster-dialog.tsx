'use client';

import { useRouter } from 'next/navigation';
import type { ReactNode } from 'react';
import { useAction } from '@/components/form/use-action';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';
import ForgottenBackups from './forgotten-backups';

interface Props {
  id: string;
  name: string;
  onClose: () => void;
}

/** Asks the user to type the cluster's name before it is removed from Deck. */
export default function DeleteClusterDialog({ id, name, onClose }: Props): ReactNode {
  const t = useT();
  const router = useRouter();
  const removal = useAction('deleteCluster', { done: () => router.push('/clusters') });
  return (
    <ConfirmDialog
      open
      onClose={onClose}
      onConfirm={(typed) => removal.run({ clusterId: id, confirm: typed })}
      busy={removal.busy}
      typed={name}
      title={t({ en: 'Remove this cluster from Deck?', zh: '从 Deck 移除该集群？' })}
      action={t({ en: 'Remove', zh: '移除' })}
    >
      <p>
        {t({
          en: 'Deck deletes its record of the cluster, including the history and logs of the operations run on the cluster. Nothing is stopped or deleted on the hosts.',
          zh: '该集群在 Deck 中的记录、任务及任务日志将被删除；主机上的进程和文件不受影响。',
        })}
      </p>
      <ForgottenBackups clusterId={id} />
      <ErrorNotice error={removal.error} />
    </ConfirmDialog>
  );
}
