'use client';

import { useRequestForm } from '@/components/form/use-request-form';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { PathRow } from '@/lib/monitoring/streams/view-types';
import { dismissWord } from './words';

interface Props {
  clusterId: string;
  path: PathRow;
  onClose: () => void;
}

/** Confirms that a lost subscription was removed on purpose. Opens on mount. */
export function DismissLost({ clusterId, path: { node, topic }, onClose }: Props) {
  const t = useT();
  // No value can be wrong.
  const form = useRequestForm('dismissLostSubscriptions', {
    values: { all: false, always: false },
    input: ({ all, always }) => ({ clusterId, node, always, ...(!all && { topic }) }),
    done: onClose,
  });
  return (
    <ConfirmDialog
      kind="primary"
      open
      onClose={onClose}
      onConfirm={() => form.ifValid(form.send)}
      title={t({ en: 'Stop expecting this subscription?', zh: '不再等待该订阅恢复？' })}
      action={t(dismissWord)}
      busy={form.busy}
    >
      <div className="flex flex-col gap-3">
        <p className="break-all font-mono text-sm">{topic}</p>
        <p>
          {t({
            en: 'Deck stops reporting it as lost. Nothing changes on the node.',
            zh: 'Deck 将不再报告其丢失，节点本身不受影响。',
          })}
        </p>
        <CheckboxField {...form.box('all')}>
          {t({ en: `Include all lost subscriptions of ${node}`, zh: `包括 ${node} 上所有丢失的订阅` })}
        </CheckboxField>
        <CheckboxField {...form.box('always')}>
          {t({
            en: 'It is removed regularly, such as after trading hours. Never report it as lost.',
            zh: '该订阅会定期取消（如收盘后），今后也不再报告丢失',
          })}
        </CheckboxField>
        <ErrorNotice error={form.error} />
      </div>
    </ConfirmDialog>
  );
}
