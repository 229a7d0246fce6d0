'use client';

import { useRequestForm } from '@/components/form/use-request-form';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FoldRow } from '@/components/ui/fold-row';
import { Form } from '@/components/ui/form';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import { type AccountChoice, accountWords, OwnAccountsField } from './own-accounts-field';

interface SettingProps {
  clusterId: string;
  saved: AccountChoice;
  mayLoosen: boolean;
  /** Saves without a button. The wizard’s Deploy button would otherwise discard the choice. */
  atOnce: boolean;
  /** Shows only the choice until the user opens it. */
  folded: boolean;
}

const settingOf = (choice: AccountChoice) => ({ on: choice === 'own', operators: choice !== 'shared' });

/** The cluster's setting for own accounts. */
export function OwnAccountsPanel({ clusterId, saved, mayLoosen, atOnce, folded }: SettingProps) {
  const t = useT();
  // No value can be wrong.
  const form = useRequestForm('setQueryAccounts', {
    values: { choice: saved },
    input: ({ choice }) => ({ clusterId, ...settingOf(choice) }),
    read: settingOf(saved),
    success: { en: 'Saved.', zh: '已保存。' },
  });
  const { choice } = form.values;
  const choose = (chosen: AccountChoice) => {
    form.set({ choice: chosen });
    if (atOnce) form.ifValid(form.send);
  };
  const title = t({ en: 'Query access', zh: '查询权限' });
  const content = (
    <Form form={form} className="flex flex-col gap-3 p-4">
      <OwnAccountsField value={choice} loosest={mayLoosen ? 'shared' : saved} onChange={choose} />
      <ErrorNotice error={form.error} />
      {choice === saved || (atOnce && form.busy) ? null : (
        <div className="flex items-center gap-3">
          <Button type="submit" kind="primary" busy={form.busy}>
            {t({ en: 'Save', zh: '保存' })}
          </Button>
          <p className="text-muted">
            {t({
              en: 'Saving this setting cancels the scripts that are running on this cluster’s Data → Query page.',
              zh: '保存后，该集群“数据 → 查询”页中正在执行的脚本将被取消。',
            })}
          </p>
        </div>
      )}
    </Form>
  );
  if (!folded) return <Panel title={title}>{content}</Panel>;
  return (
    <Panel>
      <FoldRow title={title} hint={t(accountWords[saved])}>
        {content}
      </FoldRow>
    </Panel>
  );
}
