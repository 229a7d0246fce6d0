'use client';

import { Plus } from 'lucide-react';
import { useState } from 'react';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import type { Inventory } from '@/lib/inventory/hosts/tried-logins';
import type { Asking } from './host-dialogs';
import { UnreadyHosts } from './unready-hosts';
import { useCorrections } from './use-corrections';
import { useHosts } from './use-hosts';

const AddHosts = lazily(async () => ({ default: (await import('./add-hosts')).AddHosts }));
const HostDialogs = lazily(async () => ({ default: (await import('./host-dialogs')).HostDialogs }));

/**
 * Returns the inventory, the selected hosts, and the controls that add to both: a button with its dialogs, and the
 * form for the first hosts. `kept` holds the selection if the caller stores it.
 */
export function useHostChoice(
  { initial, mayRoute, credentials }: Inventory,
  proposed: (hosts: HostRow[]) => HostRow[],
  kept?: [ids: string[], set: (ids: string[]) => void],
) {
  const t = useT();
  const hosts = useHosts(() => initial);
  const [asking, setAsking] = useState<Asking>();
  const own = useState(() => proposed(initial).map(({ id }) => id));
  const [ticked, setChosen] = kept ?? own;
  // A ticked host may have been removed since.
  const chosen = ticked.filter((id) => hosts.some((host) => host.id === id));
  const add = (
    <Button onClick={() => setAsking('hosts')}>
      <Plus aria-hidden className="size-4" />
      {t({ en: 'Add hosts', zh: '添加主机' })}
    </Button>
  );
  const ask = (next: Asking) => {
    if (Array.isArray(next)) setChosen([...new Set([...ticked, ...next])]);
    setAsking(next);
  };
  const corrections = useCorrections({ credentials });
  const addFirst = (lead: Text) => (
    <Panel className="max-w-2xl" title={t({ en: 'First add the servers', zh: '请先添加服务器' })}>
      <div className="flex flex-col gap-3 p-4">
        <p className="text-muted">{t(lead)}</p>
        <AddHosts credentials={credentials} known={hosts} mayRoute={mayRoute} done={ask} />
      </div>
    </Panel>
  );
  const adding = asking && (
    <HostDialogs asking={asking} onChange={ask} hosts={hosts} mayRoute={mayRoute} credentials={credentials} />
  );
  const dialogs = (
    <>
      {adding}
      {corrections.dialogs}
    </>
  );
  const unready = (
    <UnreadyHosts hosts={hosts.filter(({ id }) => chosen.includes(id))} credentials={credentials} />
  );
  const blocked = chosen.length === 0 && t({ en: 'Select at least one host.', zh: '请至少选择一台主机。' });
  return { hosts, chosen, setChosen, blocked, add, addFirst, dialogs, unready, buttons: corrections.buttons };
}
