'use client';

import type { ReactNode } from 'react';
import { useAction } from '@/components/form/use-action';
import { useRequestForm } from '@/components/form/use-request-form';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  cluster: ClusterView;
  /** Whether the user may confirm addresses for a password that they do not know. */
  mayConfirm: boolean;
  actions?: ReactNode;
  /** Ends the explanation. */
  note?: string;
}

/** The account with which Deck signs in to the cluster's own nodes. */
export function AccountPanel({ cluster, mayConfirm, actions, note }: Props) {
  const t = useT();
  const form = useRequestForm('updateDraft', {
    values: { consoleUser: cluster.consoleUser, consolePassword: '' },
    input: (account) => ({ ...account, clusterId: cluster.id, revision: cluster.revision }),
    success: { en: 'Account saved.', zh: '账户已保存。' },
    done: (): void => form.set({ consolePassword: '' }),
  });
  return (
    <Panel title={t({ en: 'Account that Deck uses', zh: 'Deck 使用的账户' })} actions={actions}>
      <Form form={form} className="flex flex-wrap items-start gap-3 p-4">
        <p className="w-full text-muted">
          {cluster.deployed
            ? t({
                en: 'Deck signs in to the nodes with this DolphinDB administrator account. Saving tests it, and changes no password on the cluster.',
                zh: 'Deck 使用该 DolphinDB 管理员账户登录各节点。保存时会测试登录，但不会修改集群上的任何密码。',
              })
            : t({
                en: 'You can leave this as it is: the deployment sets a new password. Enter one here only if the nodes already have it, for example because you changed it outside Deck.',
                zh: '通常无需填写，部署时会设置新密码。仅当节点已有密码（例如在 Deck 之外修改过）时，才需在此填写。',
              })}
          {note}
        </p>
        {cluster.unconfirmed.length > 0 ? (
          <div className="w-full">
            <Unconfirmed cluster={cluster} mayConfirm={mayConfirm} />
          </div>
        ) : null}
        <TextField
          {...form.field('consoleUser')}
          className="w-48"
          label={{ en: 'User', zh: '用户' }}
          required
          autoComplete="off"
        />
        <TextField
          {...form.field('consolePassword')}
          className="w-56"
          label={{ en: 'Password', zh: '密码' }}
          type="password"
          required
          placeholder={cluster.hasConsolePassword ? '••••••' : ''}
          autoComplete="new-password"
        />
        <Button type="submit" className="mt-6" busy={form.busy}>
          {t({ en: 'Save account', zh: '保存账户' })}
        </Button>
        <ErrorNotice error={form.error} />
      </Form>
    </Panel>
  );
}

/** Shown when nodes have addresses that are not confirmed for the stored password. */
function Unconfirmed({ cluster, mayConfirm }: Pick<Props, 'cluster' | 'mayConfirm'>) {
  const t = useT();
  const { id: clusterId, consoleUser, unconfirmed: addresses } = cluster;
  const confirming = useAction('confirmAccountAddresses', {
    success: { en: 'Addresses confirmed.', zh: '地址已确认。' },
  });
  return (
    <Notice
      kind="warning"
      title={t({
        en: `Deck will not send the stored password of the DolphinDB account ${consoleUser} to these addresses until they are confirmed: ${addresses.join(', ')}.`,
        zh: `以下地址尚未确认，Deck 不会向其发送已保存的 DolphinDB 账户 ${consoleUser} 的密码：${addresses.join('、')}。`,
      })}
      action={
        mayConfirm ? (
          <Button small busy={confirming.busy} onClick={() => confirming.run({ clusterId, addresses })}>
            {t({ en: 'Confirm', zh: '确认' })}
          </Button>
        ) : undefined
      }
    >
      {mayConfirm
        ? t({
            en: 'These node addresses are new. Confirming them lets Deck send the stored password to them, so confirm only if they belong to this cluster.',
            zh: '这些是新的节点地址。确认后，Deck 即可向其发送已保存的密码，请先核实它们属于本集群。',
          })
        : t({
            en: 'Deck will not send the stored password to new node addresses. Retype the password, or ask an administrator to confirm the addresses.',
            zh: 'Deck 不会将已保存的密码发送到新的节点地址。请重新输入密码，或请管理员确认这些地址。',
          })}
      <ErrorNotice error={confirming.error} />
    </Notice>
  );
}
