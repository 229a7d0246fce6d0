'use client';

import { useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { Button } from '@/components/ui/button';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Link } from '@/components/ui/link';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { HeldItem } from '@/lib/deck-recovery/restore/held-items';
import { startNote } from '@/lib/deck-recovery/restore/words';
import type { SavedUser } from '@/lib/identity/auth/saved-user';
import type { HeldKind } from '@/lib/platform/settings/restore-hold';

const heads: Text[] = [
  { en: 'What waits', zh: '挂起的内容' },
  { en: 'Cluster', zh: '集群' },
  { en: 'Details', zh: '详情' },
  { en: 'Actions', zh: '操作' },
];

const deletes: Text = {
  en: 'Deck deletes old backups again. You cannot undo a deletion.',
  zh: 'Deck 将重新开始删除旧备份，删除后无法撤销。',
};

const forGood: Text = { en: 'You cannot undo this.', zh: '此操作无法撤销。' };

/** The alternative to confirming, for the kinds that have one. */
const endings: Partial<Record<HeldKind, { verb: Text; success: Text; effect: Text }>> = {
  user: {
    verb: { en: 'Disable', zh: '停用' },
    success: { en: 'User disabled.', zh: '已停用用户。' },
    effect: {
      en: 'The user cannot sign in or use API tokens until an administrator enables them.',
      zh: '在管理员重新启用之前，该用户无法登录，也无法使用 API 令牌。',
    },
  },
  token: {
    verb: { en: 'Revoke', zh: '吊销' },
    success: { en: 'Token revoked.', zh: '已吊销令牌。' },
    effect: forGood,
  },
  request: {
    verb: { en: 'Reject', zh: '驳回' },
    success: { en: 'Request rejected.', zh: '已驳回申请。' },
    effect: forGood,
  },
};

const effects: Record<HeldKind, Text> = {
  user: {
    en: 'Confirmed users can sign in again. Disable anyone who has left first.',
    zh: '已确认的用户可以重新登录。请先停用已离开的人员。',
  },
  request: {
    en: 'Scheduled requests start at their time, or at once if they are due. Others can be approved.',
    zh: '已排期的申请将按时开始，已到时间的会立即开始。其余申请可以继续审批。',
  },
  token: {
    en: 'Anyone who has a confirmed token can use it again.',
    zh: '持有已确认令牌的人可以再次使用它。',
  },
  resume: {
    en: 'Deck resumes interrupted table backups, and runs that a freeze held. Such a run can stop nodes.',
    zh: 'Deck 将继续执行被中断的表备份和因冻结暂停的任务，后者可能会停止节点。',
  },
  drill: { en: 'Restore drills that are due start at once.', zh: '已到时间的恢复演练将立即开始。' },
  setting: {
    en: 'You accept the settings as they are now. A sign-in method that waits for this is turned on again.',
    zh: '即接受当前的设置。因等待确认而关闭的登录方式将重新开启。',
  },
  retention: deletes,
  'clean-up': deletes,
  'deck-backups': deletes,
};

interface Props {
  restoredAt: string;
  items: HeldItem[];
}

/** Lists what waits after a restore, to be confirmed singly or all together. */
export function HeldPanel({ restoredAt, items }: Props) {
  const t = useT();
  const [chosen, setChosen] = useState<HeldItem[]>([]);
  const [ending, setEnding] = useState<HeldItem>();
  const title = t({ en: 'On hold', zh: '已挂起' });
  const { shown, search, footer } = useShortList(items, {
    search: {
      label: t({ en: 'Search what is on hold', zh: '搜索已挂起的内容' }),
      textOf: (item) => `${t(item.title)} ${item.cluster?.name ?? ''}`,
    },
  });
  if (items.length === 0)
    return (
      <Panel title={title}>
        <EmptyState title={t({ en: 'Nothing waits for confirmation', zh: '没有待确认的内容' })} />
      </Panel>
    );
  const all = (
    <Button small kind="primary" onClick={() => setChosen(items)}>
      {t({ en: 'Confirm all…', zh: '全部确认…' })}
    </Button>
  );
  const users = items.filter(({ kind }) => kind === 'user');
  return (
    <Panel
      title={title}
      actions={
        <>
          {search}
          {users.length > 0 ? (
            <Button small onClick={() => setChosen(users)}>
              {t({ en: 'Confirm all users…', zh: '确认所有用户…' })}
            </Button>
          ) : null}
          {all}
        </>
      }
    >
      <Table label={title} heads={heads.map((head) => t(head))}>
        {shown.map((item) => (
          <HeldLine
            key={`${item.kind}:${item.id}`}
            item={item}
            onConfirm={() => setChosen([item])}
            onEnd={() => setEnding(item)}
          />
        ))}
      </Table>
      {footer}
      <ConfirmHeld restoredAt={restoredAt} chosen={chosen} onClose={() => setChosen([])} />
      {ending ? <EndHeld item={ending} onClose={() => setEnding(undefined)} /> : null}
    </Panel>
  );
}

function EndHeld({ item, onClose }: { item: HeldItem; onClose: () => void }) {
  const t = useT();
  const { id, kind, title, cluster, saved } = item;
  const updateUser = useSave('updateUser', saved as SavedUser);
  const words = endings[kind];
  if (!words) return null;
  const end = () => {
    if (kind === 'user') return updateUser({ userId: id, disabled: true });
    if (kind === 'token') return post('revokeToken', { tokenId: id });
    return post('rejectRequest', { requestId: id, clusterId: cluster?.id ?? '' });
  };
  return (
    <RemoveDialog
      row={item}
      kind={kind === 'token' ? 'danger' : 'primary'}
      remove={end}
      title={title}
      action={words.verb}
      success={words.success}
      onClose={onClose}
    >
      <p>{t(words.effect)}</p>
    </RemoveDialog>
  );
}

function HeldLine({ item, onConfirm, onEnd }: { item: HeldItem; onConfirm: () => void; onEnd: () => void }) {
  const t = useT();
  const { kind, title, detail, cluster, startAt, path } = item;
  const verb = endings[kind]?.verb;
  return (
    <tr>
      <Td className="wrap-anywhere">
        {path ? (
          <Link className="text-accent hover:underline" href={path}>
            {t(title)}
          </Link>
        ) : (
          t(title)
        )}
      </Td>
      <Td>{cluster?.name}</Td>
      <Td className="wrap-anywhere">
        {t(detail)}
        {startAt ? (
          <p>
            {t({ en: 'Start time: ', zh: '开始时间：' })}
            <Time at={startAt} exact />
          </p>
        ) : null}
      </Td>
      <Td>
        <div className="flex gap-2">
          <Button small onClick={onConfirm}>
            {t({ en: 'Confirm…', zh: '确认…' })}
          </Button>
          {verb ? (
            <Button small kind={kind === 'token' ? 'danger' : 'plain'} onClick={onEnd}>
              {t(verb)}…
            </Button>
          ) : null}
        </div>
      </Td>
    </tr>
  );
}

type ConfirmProps = Pick<Props, 'restoredAt'> & { chosen: HeldItem[]; onClose: () => void };

function ConfirmHeld({ restoredAt, chosen, onClose }: ConfirmProps) {
  const t = useT();
  const { run, busy, error, clear } = useAction('confirmHeld', {
    done: onClose,
    success: { en: 'Confirmed.', zh: '已确认。' },
  });
  const [first, second] = chosen;
  const many = { en: `Confirm all ${chosen.length} items?`, zh: `确认全部 ${chosen.length} 项？` };
  return (
    <ConfirmDialog
      kind="primary"
      open={first !== undefined}
      onClose={() => {
        clear();
        onClose();
      }}
      onConfirm={() => run({ restoredAt, items: chosen.map(({ kind, id }) => ({ kind, id })) })}
      busy={busy}
      title={t(first && !second ? first.title : many)}
      action={t({ en: 'Confirm', zh: '确认' })}
    >
      <div className="flex flex-col gap-2">
        {[...new Set(chosen.map(({ kind }) => effects[kind]))].map((effect) => (
          <p key={effect.en}>{t(effect)}</p>
        ))}
        {chosen.map((item) => {
          const note = second && item.kind === 'resume' ? item.title : startNote(item, Date.now());
          return note ? (
            <p key={item.id} className="font-medium">
              {t(note)}
            </p>
          ) : null;
        })}
        <ErrorNotice error={error} />
      </div>
    </ConfirmDialog>
  );
}
