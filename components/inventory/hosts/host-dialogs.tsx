'use client';

import { Dialog } from '@/components/ui/dialog';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { AddHosts } from './add-hosts';
import { HostKeys } from './host-keys';

/** The open dialog: adding hosts, or verifying the keys of these hosts. */
export type Asking = 'hosts' | string[] | undefined;

interface Props {
  asking: Asking;
  onChange: (asking: Asking) => void;
  hosts: HostRow[];
  /** Whether the user may configure jump hosts. */
  mayRoute: boolean;
  credentials: CredentialChoice[];
}

/** Adds hosts to the inventory, then asks the user to verify their keys. */
export function HostDialogs({ asking, onChange, hosts, mayRoute, credentials }: Props) {
  const t = useT();
  const close = () => onChange(undefined);
  return (
    <>
      <Dialog
        open={asking === 'hosts'}
        // This also fires when the dialog closes to make way for the key dialog.
        onClose={() => asking === 'hosts' && close()}
        title={t({ en: 'Add hosts', zh: '添加主机' })}
      >
        <AddHosts credentials={credentials} known={hosts} mayRoute={mayRoute} done={onChange} />
      </Dialog>
      <Dialog
        open={Array.isArray(asking)}
        onClose={close}
        title={t({ en: 'Compare host keys', zh: '核对主机密钥' })}
        wide
      >
        <HostKeys ids={Array.isArray(asking) ? asking : []} hosts={hosts} done={close} />
      </Dialog>
    </>
  );
}
