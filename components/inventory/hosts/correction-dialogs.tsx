'use client';

import { type ReactNode, useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { Dialog } from '@/components/ui/dialog';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { hasWrongLogin } from '@/lib/inventory/hosts/summary';
import { CorrectLogin } from './correct-login';
import { HostKeys } from './host-keys';

export interface Correction {
  kind: 'edit' | 'login' | 'keys' | 'remove';
  hosts: HostRow[];
}

export interface ForCorrections {
  credentials: CredentialChoice[];
  /** The open draft, whose hosts can be corrected too. */
  draftId?: string | undefined;
}

interface Props extends ForCorrections {
  correction: Correction;
  onClose: () => void;
}

/** Edits or removes hosts. The keys of those at a new address are compared next. */
export function CorrectionDialogs({ correction, draftId, onClose, ...shared }: Props): ReactNode {
  const t = useT();
  const [{ kind, hosts }, setCorrection] = useState(correction);
  const saved = (now: HostRow[]): void => {
    const keyless = now.filter(({ hostKey }) => !hostKey);
    if (keyless.length > 0) setCorrection({ kind: 'keys', hosts: keyless });
    // A login that every host still rejects can be typed again at once.
    else if (!now.every((host) => host.lastError && hasWrongLogin(host))) onClose();
  };
  if (kind === 'keys')
    return (
      <Dialog
        key={kind}
        open
        wide
        onClose={onClose}
        title={t({ en: 'Compare host keys', zh: '核对主机密钥' })}
      >
        <HostKeys ids={hosts.map(({ id }) => id)} hosts={hosts} done={onClose} />
      </Dialog>
    );
  if (kind !== 'remove')
    return (
      <CorrectLogin
        {...shared}
        hosts={hosts}
        loginOnly={kind === 'login'}
        onSaved={saved}
        onClose={onClose}
      />
    );
  const [host] = hosts;
  return (
    <RemoveDialog
      row={host}
      remove={({ id }) => post('deleteHost', { hostId: id, draftId })}
      onClose={onClose}
      title={{ en: 'Remove host', zh: '移除主机' }}
      action={{ en: 'Remove', zh: '移除' }}
      success={{ en: 'Host removed.', zh: '主机已移除。' }}
    >
      <p>
        {t({
          en: `This removes ${host?.name} from Deck’s list of hosts. Nothing changes on the host.`,
          zh: `将 ${host?.name} 移出主机列表；主机本身不受影响。`,
        })}
      </p>
    </RemoveDialog>
  );
}
