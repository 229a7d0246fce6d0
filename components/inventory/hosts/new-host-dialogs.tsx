'use client';

import { useRouter } from 'next/navigation';
import { type ReactNode, type SyntheticEvent, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useAction } from '@/components/form/use-action';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Spinner } from '@/components/ui/spinner';
import { useT } from '@/lib/core/i18n/client';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import type { Inventory } from '@/lib/inventory/hosts/tried-logins';
import { AddHosts } from './add-hosts';
import { HostKeys } from './host-keys';
import { UnreadyHosts } from './unready-hosts';

interface Props {
  onAdded: ((hosts: [HostRow, ...HostRow[]]) => void) | undefined;
  onClose: () => void;
}

const stop = (event: SyntheticEvent): void => event.stopPropagation();
/** React passes these events through a portal, to the form or the dialog that opened this one. */
const contained = { onSubmit: stop, onClose: stop, onChange: stop, onInvalid: stop };

const isReached = ({ hostKey, facts, lastError }: HostRow): boolean =>
  Boolean(hostKey && facts && !lastError);

/** Asks for addresses and a login, then for the host keys, and stays open while a new host cannot be reached. */
export function NewHostDialogs({ onAdded, onClose }: Props): ReactNode {
  const t = useT();
  const router = useRouter();
  const [inventory, setInventory] = useState<Inventory>();
  const [ids, setIds] = useState<string[]>([]);
  const [hasCompared, setCompared] = useState(false);
  const addedIn = (hosts: HostRow[]): HostRow[] => hosts.filter(({ id }) => ids.includes(id));
  const finish = (hosts: HostRow[]): void => {
    const [first, ...others] = addedIn(hosts).filter(isReached);
    if (ids.length > 0) router.refresh();
    if (first) onAdded?.([first, ...others]);
    onClose();
  };
  const loading = useAction('getInventory', { done: setInventory });
  const settling = useAction('getInventory', {
    done: (now) => {
      if (addedIn(now.initial).every(isReached)) return finish(now.initial);
      setInventory(now);
      setCompared(true);
    },
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: it loads once, when the dialog opens
  useEffect(() => loading.run({}), []);
  const { initial: hosts = [], credentials = [], mayRoute } = inventory ?? {};
  const isComparing = ids.length > 0 && !hasCompared;
  const settle = (): void => settling.run({});
  return createPortal(
    <div {...contained}>
      <Dialog
        open
        wide={isComparing}
        onClose={() => finish(hosts)}
        title={t(
          isComparing ? { en: 'Compare host keys', zh: '核对主机密钥' } : { en: 'Add hosts', zh: '添加主机' },
        )}
      >
        <div className="flex flex-col gap-3">
          {inventory && ids.length === 0 ? (
            <AddHosts
              credentials={credentials}
              jumps={mayRoute ? hosts : undefined}
              done={(added) => {
                setIds(added);
                loading.run({});
              }}
            />
          ) : null}
          {isComparing ? <HostKeys ids={ids} hosts={hosts} done={settle} /> : null}
          {hasCompared ? (
            <div {...contained} className="flex flex-col gap-3">
              <UnreadyHosts hosts={addedIn(hosts)} credentials={credentials} onChanged={settle} />
            </div>
          ) : null}
          {inventory || loading.error ? null : <Spinner label={t({ en: 'Loading…', zh: '正在加载…' })} />}
          <ErrorNotice error={loading.error ?? settling.error} />
        </div>
      </Dialog>
    </div>,
    document.body,
  );
}
