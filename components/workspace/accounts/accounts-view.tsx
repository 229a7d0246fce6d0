'use client';

import { useState } from 'react';
import { useRequest } from '@/components/form/use-request';
import { Pending } from '@/components/operations/configure/pending';
import { Dialog } from '@/components/ui/dialog';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { AccessPanel } from './access-panel';
import { AddAccount, ResetPassword } from './account-forms';
import { AccountsTable, type Ending } from './accounts-table';
import { DeleteAccountDialog } from './delete-account-dialog';
import { DisableAccountDialog } from './disable-account-dialog';
import { GroupsPanel } from './groups-panel';
import { LimitsDialog } from './limits-dialog';
import { LocksPanel } from './locks-panel';
import { ChangeRights } from './rights-of';
import { useLimitsLink } from './use-limits-link';

interface Props {
  clusterId: string;
  /** The account that Deck uses. The list is read again when it changes. */
  deckAccount: string;
  mayChange: boolean;
}

/** A cluster's accounts and their permissions. */
export function AccountsView({ clusterId, deckAccount, mayChange }: Props) {
  const t = useT();
  const [adding, setAdding] = useState(false);
  const [hasAdded, setHasAdded] = useState(false);
  const [resetting, setResetting] = useState<string>();
  const [ending, setEnding] = useState<Ending>();
  const [entitling, setEntitling] = useState<string>();
  const [limiting, setLimiting] = useLimitsLink();
  const { data, error } = useRequest(
    'getAccounts',
    { clusterId },
    { queryKey: ['getAccounts', { clusterId }, deckAccount] },
  );
  if (!data) return <Pending error={error} label={{ en: 'loading…', zh: '正在加载…' }} />;
  const entitled = [...data.accounts, ...data.groups].find(({ name }) => name === entitling);
  const close = () => {
    setAdding(false);
    setEnding(undefined);
    setResetting(undefined);
  };
  return (
    <div className="flex flex-col gap-3">
      {hasAdded ? (
        <Notice kind="ok">
          {t({ en: 'Account added. ', zh: '已添加账户。' })}
          <Link className="text-accent underline" href={`/clusters/${clusterId}?connect`}>
            {t({ en: 'Get the addresses and client code', zh: '查看连接地址和客户端代码' })}
          </Link>
        </Notice>
      ) : null}
      <LocksPanel clusterId={clusterId} mayChange={mayChange} {...data} />
      <AccountsTable
        accounts={data.accounts}
        mayChange={mayChange}
        onAdd={() => {
          setHasAdded(false);
          setAdding(true);
        }}
        onRights={setEntitling}
        onLimits={setLimiting}
        onReset={setResetting}
        onEnd={setEnding}
      />
      <GroupsPanel clusterId={clusterId} mayChange={mayChange} {...data} onRights={setEntitling} />
      {data.accounts.length > 0 ? <AccessPanel clusterId={clusterId} {...data} /> : null}
      <Dialog open={adding} onClose={() => setAdding(false)} title={t({ en: 'Add account', zh: '添加账户' })}>
        <AddAccount
          clusterId={clusterId}
          groups={data.groups.map(({ name }) => name)}
          done={() => {
            close();
            setHasAdded(true);
          }}
        />
      </Dialog>
      <Dialog
        open={entitled !== undefined}
        onClose={() => setEntitling(undefined)}
        title={t({ en: `Permissions of ${entitling}`, zh: `${entitling} 的权限` })}
      >
        {entitled ? (
          <ChangeRights
            clusterId={clusterId}
            {...entitled}
            offered={data.offered.rights}
            schemas={data.schemas}
          />
        ) : null}
      </Dialog>
      <Dialog
        open={resetting !== undefined}
        onClose={close}
        title={t({ en: `New password for ${resetting}`, zh: `重设 ${resetting} 的密码` })}
      >
        {resetting ? <ResetPassword clusterId={clusterId} name={resetting} done={close} /> : null}
      </Dialog>
      {limiting ? (
        <LimitsDialog
          key={limiting}
          clusterId={clusterId}
          name={limiting}
          data={data}
          mayChange={mayChange}
          onClose={() => setLimiting(undefined)}
        />
      ) : null}
      {ending?.how === 'disable' ? (
        <DisableAccountDialog clusterId={clusterId} name={ending.name} onClose={close} />
      ) : null}
      {ending?.how === 'remove' ? (
        <DeleteAccountDialog clusterId={clusterId} name={ending.name} onClose={close} />
      ) : null}
    </div>
  );
}
