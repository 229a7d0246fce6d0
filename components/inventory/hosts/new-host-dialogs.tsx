'use client';

import { type ReactNode, type SyntheticEvent, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { renderPage } from '@/components/form/outdate';
import { shownError, useRequest } from '@/components/form/use-request';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Spinner } from '@/components/ui/spinner';
import { useT } from '@/lib/core/i18n/client';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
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
  const { data: inventory, error, refetch } = useRequest('getInventory', {}, { gcTime: 0 });
  const { initial: hosts = [], credentials = [], mayRoute = false } = inventory ?? {};
  const [ids, setIds] = useState<string[]>([]);
  const [hasCompared, setCompared] = useState(false);
  const added = hosts.filter(({ id }) => ids.includes(id));
  const finish = (): void => {
    const [first, ...others] = added.filter(isReached);
    // The dialog that opened this one holds the page, but must offer the hosts as they are now.
    if (first) renderPage();
    if (first) onAdded?.([first, ...others]);
    onClose();
  };
  const isSettled = hasCompared && added.every(isReached);
  // biome-ignore lint/correctness/useExhaustiveDependencies: it finishes once
  useEffect(() => void (isSettled && finish()), [isSettled]);
  const isComparing = ids.length > 0 && !hasCompared;
  const compared = (): void => void refetch().then(() => setCompared(true));
  return createPortal(
    <div {...contained}>
      <Dialog
        open
        wide={isComparing}
        onClose={finish}
        title={t(
          isComparing ? { en: 'Compare host keys', zh: '核对主机密钥' } : { en: 'Add hosts', zh: '添加主机' },
        )}
      >
        <div className="flex flex-col gap-3">
          {inventory && ids.length === 0 ? (
            <AddHosts credentials={credentials} known={hosts} mayRoute={mayRoute} done={setIds} />
          ) : null}
          {isComparing ? <HostKeys ids={ids} hosts={hosts} done={compared} /> : null}
          {hasCompared ? (
            <div {...contained} className="flex flex-col gap-3">
              <UnreadyHosts hosts={added} credentials={credentials} />
            </div>
          ) : null}
          {inventory || error ? null : <Spinner label={t({ en: 'Loading…', zh: '正在加载…' })} />}
          <ErrorNotice error={error ? shownError(error) : undefined} />
        </div>
      </Dialog>
    </div>,
    document.body,
  );
}
