'use client';

import { useAction } from '@/components/form/use-action';
import { shownError, useRequest } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Form } from '@/components/ui/form';
import { Notice } from '@/components/ui/notice';
import { Spinner } from '@/components/ui/spinner';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { remainingWords } from '@/lib/workspace/accounts/remaining-words';
import type { AccountRef, DisableReview } from '@/lib/workspace/accounts/types';

function Tokens({ tokens }: Pick<DisableReview, 'tokens'>) {
  const t = useT();
  const heads = [
    { en: 'Token ID', zh: '令牌 ID' },
    { en: 'Description', zh: '备注' },
    { en: 'Created', zh: '创建时间' },
    { en: 'Expires', zh: '过期时间' },
  ];
  return (
    <>
      <Notice kind="warning">
        {t({
          en: 'Deck revokes these access tokens, and any that are created in the meantime. This is permanent: a new password does not bring them back.',
          zh: 'Deck 将撤销以下访问令牌，以及在此期间新建的令牌。撤销是永久性的，重设密码也无法恢复。',
        })}
      </Notice>
      <Table label={t({ en: 'Access tokens', zh: '访问令牌' })} heads={heads.map((head) => t(head))}>
        {tokens.map(({ id, description, createdAt, expiresAt }) => (
          <tr key={id}>
            <Td className="font-mono">{id}</Td>
            <Td className="wrap-anywhere">{description || '—'}</Td>
            <Td>{createdAt}</Td>
            <Td>{expiresAt || t({ en: 'never', zh: '永不过期' })}</Td>
          </tr>
        ))}
      </Table>
    </>
  );
}

function Review({ tokens, canLock, remaining }: DisableReview) {
  const t = useT();
  return (
    <>
      {canLock ? (
        <p>
          {t({
            en: 'Deck also locks the account. A new password lifts Deck’s lock, but not one that someone else set.',
            zh: 'Deck 还会锁定该账户。重设密码会解除 Deck 设置的锁定，但不会解除他人设置的锁定。',
          })}
        </p>
      ) : null}
      {tokens.length > 0 ? <Tokens tokens={tokens} /> : null}
      <div>
        <p className="font-medium">{t({ en: 'Access that may remain', zh: '可能仍然保留的访问途径' })}</p>
        <ul className="list-disc pl-5">
          {remaining.map((kind) => (
            <li key={kind}>{t(remainingWords[kind])}</li>
          ))}
        </ul>
      </div>
    </>
  );
}

const unreviewed: Text = {
  en: 'Deck could not read the account’s access tokens or lock. If you continue, it permanently revokes any tokens that it finds, and locks the account if it can. Open sessions, login tickets, scheduled jobs and external sign-in may still work.',
  zh: 'Deck 未能读取该账户的访问令牌或锁定状态。如果继续，Deck 将永久撤销找到的所有令牌，并在条件允许时锁定账户。已建立的会话、会话票据、定时作业和外部登录可能仍然有效。',
};

type Props = AccountRef & { onClose: () => void };

/** Shows what disabling an account does, and confirms it. After a failure it stays open for a retry. Mount it to open it. */
export function DisableAccountDialog({ clusterId, name, onClose }: Props) {
  const t = useT();
  const review = useRequest('reviewDisableAccount', { clusterId, name }, { gcTime: 0, retry: false });
  const { run, busy, error } = useAction('disableAccount', {
    done: onClose,
    failed: () => void review.refetch(),
    success: { en: 'Account disabled.', zh: '账户已停用。' },
  });
  return (
    <Dialog
      open
      wide={Boolean(review.data?.tokens.length)}
      onClose={onClose}
      title={t({ en: `Disable ${name}?`, zh: `停用 ${name}？` })}
    >
      <Form className="flex flex-col gap-4" onSubmit={() => run({ clusterId, name })}>
        <p>
          {t({
            en: 'The account’s password stops working until you set a new password. The account keeps its permissions.',
            zh: '其密码将失效，重设密码即可重新启用。账户的权限仍然保留。',
          })}
        </p>
        {review.isPending ? <Spinner label={t({ en: 'Loading…', zh: '正在读取…' })} /> : null}
        {review.isSuccess ? <Review {...review.data} /> : null}
        {review.isError ? <Notice kind="warning">{t(unreviewed)}</Notice> : null}
        <ErrorNotice error={error ?? (review.isError ? shownError(review.error) : undefined)} />
        <DialogFooter onClose={onClose}>
          {review.isPending ? null : (
            <Button type="submit" kind="danger" busy={busy}>
              {t({ en: 'Disable', zh: '停用' })}
            </Button>
          )}
        </DialogFooter>
      </Form>
    </Dialog>
  );
}
