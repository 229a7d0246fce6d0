'use client';

import { useRequestForm } from '@/components/form/use-request-form';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Panel } from '@/components/ui/panel';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  clusterId: string;
  unlockedUntil: number | null;
  mayUnlock: boolean;
}

function UnlockForm({ clusterId, unlockedUntil }: Props) {
  const t = useT();
  const form = useRequestForm('unlockDirectChanges', {
    values: { reason: '' },
    input: ({ reason }) => ({ clusterId, reason: unlockedUntil ? null : reason }),
    done: (): void => form.reset(),
  });
  return (
    <Form form={form}>
      <div className="flex items-end gap-2">
        {unlockedUntil ? null : (
          <TextField
            {...form.field('reason')}
            className="w-full max-w-xl"
            label={{ en: 'Reason to unlock', zh: '解锁原因' }}
            required
          />
        )}
        <Button type="submit" busy={form.busy}>
          {unlockedUntil
            ? t({ en: 'Lock now', zh: '立即锁定' })
            : t({ en: 'Unlock for one hour', zh: '解锁一小时' })}
        </Button>
      </div>
      <ErrorNotice error={form.error} />
    </Form>
  );
}

/** Shows that changes outside runs are locked, and lets an administrator unlock them. */
export function UnlockPanel(props: Props) {
  const t = useT();
  const { time } = useWhen();
  const until = props.unlockedUntil && time(new Date(props.unlockedUntil));
  return (
    <Panel title={t({ en: 'Lock on direct changes', zh: '直接变更锁定' })}>
      <div className="flex flex-col gap-3 px-4 py-3">
        <p>
          {until
            ? t({
                en: `Until ${until}, you can change this cluster directly, without a review.`,
                zh: `直接变更已解锁，将于 ${until} 重新锁定。`,
              })
            : t({
                en: 'While direct changes are locked, you cannot change DolphinDB accounts, close sessions or apply fixes to hosts. You also cannot run scripts on the Data → Query page as the cluster’s administrator.',
                zh: '直接变更锁定期间，您不能修改 DolphinDB 账户、关闭会话或修复主机，也不能在“数据 → 查询”页以集群管理员账户执行脚本。',
              })}
        </p>
        {props.mayUnlock ? <UnlockForm {...props} /> : null}
      </div>
    </Panel>
  );
}
