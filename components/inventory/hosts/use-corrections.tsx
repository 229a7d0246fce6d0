'use client';

import { type ReactNode, useState } from 'react';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { useT } from '@/lib/core/i18n/client';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import type { Correction, ForCorrections } from './correction-dialogs';

const Dialogs = lazily(async () => ({ default: (await import('./correction-dialogs')).CorrectionDialogs }));

export interface Corrections {
  open: (correction: Correction) => void;
  /** Returns Edit and Remove for a host that no other cluster uses. */
  buttons: (host: HostRow) => ReactNode;
  /** Must be rendered outside any form. */
  dialogs: ReactNode;
}

/** Lets the user edit and remove hosts where they are listed. */
export function useCorrections(props: ForCorrections): Corrections {
  const t = useT();
  const [correction, open] = useState<Correction>();
  const buttons = (host: HostRow): ReactNode =>
    host.clusters.every(({ id }) => id === props.draftId) && (
      <span className="flex gap-2">
        <Button
          small
          kind="quiet"
          aria-label={t({ en: `Edit ${host.name}`, zh: `编辑 ${host.name}` })}
          onClick={() => open({ kind: 'edit', hosts: [host] })}
        >
          {t({ en: 'Edit', zh: '编辑' })}
        </Button>
        <Button
          small
          kind="quiet"
          aria-label={t({ en: `Remove ${host.name}`, zh: `移除 ${host.name}` })}
          onClick={() => open({ kind: 'remove', hosts: [host] })}
        >
          {t({ en: 'Remove', zh: '移除' })}
        </Button>
      </span>
    );
  const dialogs = correction && (
    <Dialogs {...props} correction={correction} onClose={() => open(undefined)} />
  );
  return { open, buttons, dialogs };
}
