'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { ZoneField } from '@/components/form/zone-field';
import { Button } from '@/components/ui/button';
import { useCloseDialog } from '@/components/ui/dialog-button';
import { CheckboxField } from '@/components/ui/field';
import type { ChangeRules } from '@/lib/change-control/policy-schema';
import { savedRules } from '@/lib/change-control/words';
import { typedForm } from '@/lib/core/format/offset-zone';
import { useT, useZone } from '@/lib/core/i18n/client';
import { NextFreeze } from './next-freeze';
import { ExceptionRow, WindowRow } from './rule-rows';

interface Props {
  clusterId: string;
  /** Without saved rules, the form starts with the user's time zone. */
  initial: ChangeRules & { saved: boolean };
}

const tradingDay = { days: [1, 2, 3, 4, 5], from: '09:00', to: '15:30', holdsRuns: true };
const holiday = { kind: 'open', from: '', to: '', note: '', holdsRuns: true } as const;

/** The change control settings of one cluster, for administrators. */
export function RulesForm({ clusterId, initial }: Props) {
  const t = useT();
  const close = useCloseDialog();
  const zone = typedForm(useZone());
  const values: ChangeRules = {
    approval: initial.approval,
    lockDirect: initial.lockDirect,
    timeZone: initial.saved ? initial.timeZone : zone,
    // Off is stored as absent, but the server takes an absent setting of a new freeze for on.
    windows: initial.windows.map((each) => ({ holdsRuns: false, ...each })),
    exceptions: initial.exceptions.map((each) => ({ holdsRuns: each.kind === 'open', ...each })),
  };
  const form = useRequestForm('updateChangeControl', {
    values,
    read: savedRules(initial),
    input: (rules) => ({ ...rules, clusterId }),
    done: close,
    success: { en: 'Saved.', zh: '已保存。' },
  });
  const { approval, windows, exceptions } = form.values;
  return (
    <ActionForm form={form} onClose={close}>
      <h3 className="font-semibold">{t({ en: 'Freeze windows', zh: '冻结时段' })}</h3>
      <p className="text-muted">
        {t({
          en: 'During a freeze window, Deck blocks operations that could disturb clients, such as a restart or an upgrade. You can always start a node that is down. A freeze that holds running operations also pauses them before their next stop, and Deck resumes them when it ends.',
          zh: '冻结期内，Deck 会阻止可能影响业务的任务。启动已停止的节点不受限制。勾选“暂停执行中的任务”后，已开始的任务会在下一次停止节点之前暂停，冻结期结束后自动继续。',
        })}
      </p>
      <ZoneField className="max-w-md" {...form.field('timeZone')} />
      {windows.map((_, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: rows have no identity, and their fields follow their values
        <WindowRow key={index} form={form} index={index} />
      ))}
      {exceptions.map((_, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: rows have no identity, and their fields follow their values
        <ExceptionRow key={index} form={form} index={index} />
      ))}
      <NextFreeze rules={form.values} />
      <div className="flex flex-wrap gap-2">
        <Button small onClick={() => form.set({ windows: [...windows, tradingDay] })}>
          {t({ en: 'Add a weekly window', zh: '添加每周时段' })}
        </Button>
        <Button small onClick={() => form.set({ exceptions: [...exceptions, holiday] })}>
          {t({ en: 'Add an exception', zh: '添加例外日期' })}
        </Button>
      </div>
      <h3 className="mt-2 font-semibold">{t({ en: 'Second approval', zh: '双人审批' })}</h3>
      <CheckboxField {...form.box('approval')}>
        {t({
          en: 'A second user must approve each run that changes this cluster',
          zh: '修改该集群的任务须经另一位用户批准',
        })}
      </CheckboxField>
      {approval ? (
        <p className="text-muted">
          {t({
            en: 'While this is on, turning it off, shortening a freeze, unlocking direct changes and keeping fewer backups also need approval. Make sure that the cluster has a second operator.',
            zh: '启用后，关闭双人审批、缩短冻结时段、解锁直接变更和减少备份保留也都需要审批。请确保该集群还有另一位操作员。',
          })}
        </p>
      ) : null}
      <h3 className="mt-2 font-semibold">{t({ en: 'Direct changes', zh: '直接变更' })}</h3>
      <p className="text-muted">
        {t({
          en: 'Direct changes take effect at once, with no plan to review. They include changing a DolphinDB account, closing a session and applying a fix to a host. Running a script on the Data → Query page as the cluster’s administrator is also a direct change.',
          zh: '直接变更会立即生效，没有可供预览的计划，包括修改 DolphinDB 账户、关闭会话、修复主机，以及在“数据 → 查询”页以集群管理员账户执行脚本。',
        })}
      </p>
      <CheckboxField {...form.box('lockDirect')}>
        {t({
          en: 'Block direct changes (those with no plan to review) during a change freeze, and at all times if runs need a second user’s approval',
          zh: '在冻结期内或启用双人审批时阻止这些操作',
        })}
      </CheckboxField>
    </ActionForm>
  );
}
