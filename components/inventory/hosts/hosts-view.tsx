'use client';

import { Plus, RefreshCw } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/ui/button';
import { DialogButton } from '@/components/ui/dialog-button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { EmptyState, PageHeader, Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import { hostsSummary } from '@/lib/inventory/hosts/summary';
import { ConnectivityCheck } from './connectivity-check';
import { CredentialsPanel, type Logins } from './credentials-panel';
import { type Asking, HostDialogs } from './host-dialogs';
import { HostLogin } from './host-login';
import { HostsTable } from './hosts-table';
import { useCorrections } from './use-corrections';
import { useHostCheck, useHosts } from './use-hosts';

interface Props {
  /** The hosts as JSON. React takes far longer to pass a thousand objects than one string. */
  initial: string;
  logins: Logins | undefined;
  mayOperate: boolean;
  /** Whether the user may configure jump hosts. */
  mayRoute: boolean;
  /** Notices above the list. */
  children: ReactNode;
}

export function HostsView({ initial, logins, mayOperate, mayRoute, children }: Props) {
  const t = useT();
  const hosts = useHosts(() => JSON.parse(initial));
  const [loginId, setLoginId] = useState<string>();
  const loginOf = hosts.find(({ id }) => id === loginId);
  const [asking, setAsking] = useState<Asking>();
  const credentials = logins?.choices ?? [];
  const corrections = useCorrections({ credentials });
  const check = useHostCheck('checkHosts');
  const checking = (check.busy && check.input?.ids) || [];
  const keyed = hosts.filter(({ hostKey }) => hostKey).map(({ id }) => id);
  const reachable = hosts.filter((h) => h.hostKey && !h.lastError);
  const add = mayOperate ? (
    <Button kind="primary" onClick={() => setAsking('hosts')}>
      <Plus aria-hidden className="size-4" />
      {t({ en: 'Add hosts', zh: '添加主机' })}
    </Button>
  ) : undefined;
  return (
    <>
      <PageHeader
        title={t({ en: 'Hosts', zh: '主机' })}
        lead={hosts.length > 0 && t(hostsSummary(hosts))}
        actions={
          <>
            {mayOperate && reachable.length > 1 ? (
              <DialogButton wide label={t({ en: 'Check clocks and ports', zh: '检查时钟与端口' })}>
                <ConnectivityCheck hosts={reachable} />
              </DialogButton>
            ) : null}
            {hosts.length > 0 && mayOperate ? (
              <Button
                busy={check.busy && checking.length === keyed.length}
                onClick={() => check.run({ ids: keyed })}
              >
                <RefreshCw aria-hidden className="size-4" />
                {t({ en: 'Check all', zh: '全部重新检查' })}
              </Button>
            ) : null}
            {add}
          </>
        }
      />
      <div className="flex flex-col gap-4">
        {children}
        <ErrorNotice error={check.error} />
        <Panel>
          {hosts.length === 0 ? (
            <EmptyState title={t({ en: 'No hosts yet', zh: '还没有主机' })} action={add}>
              {t({
                en: 'Add your cluster’s servers, for example 10.0.0.[80-82]. You verify each server’s SSH host key once. After that, Deck connects only if the server presents the same key.',
                zh: '添加集群的服务器，例如 10.0.0.[80-82]。每台服务器的 SSH 主机密钥只需核对一次，此后密钥一致时 Deck 才会连接。',
              })}
            </EmptyState>
          ) : (
            <HostsTable
              hosts={hosts}
              mayOperate={mayOperate}
              onKey={(host) => setAsking([host.id])}
              onCheck={(host) => check.run({ ids: [host.id] })}
              onLogin={logins && (({ id }) => setLoginId(id))}
              buttons={corrections.buttons}
              checking={checking}
            />
          )}
        </Panel>
        {logins ? <CredentialsPanel logins={logins} /> : null}
      </div>
      {logins && loginOf ? (
        <HostLogin host={loginOf} logins={logins} onClose={() => setLoginId(undefined)} />
      ) : null}
      <HostDialogs
        asking={asking}
        onChange={setAsking}
        hosts={hosts}
        mayRoute={mayRoute}
        credentials={credentials}
      />
      {corrections.dialogs}
    </>
  );
}
