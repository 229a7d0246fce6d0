'use client';

import { createContext, type ReactNode, useContext, useState } from 'react';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { useT } from '@/lib/core/i18n/client';
import type { HostRow } from '@/lib/inventory/hosts/schemas';

const NewHostDialogs = lazily(async () => ({ default: (await import('./new-host-dialogs')).NewHostDialogs }));

const MayAdd = createContext(false);

/** Tells the dialogs below it whether the user may add hosts. */
export function NewHostProvider(props: { mayAdd: boolean; children: ReactNode }): ReactNode {
  return <MayAdd value={props.mayAdd}>{props.children}</MayAdd>;
}

interface Props {
  /** Receives the new hosts that Deck has signed in to. */
  onAdded?: (hosts: [HostRow, ...HostRow[]]) => void;
  /** Shown instead to users who may not add hosts. */
  children?: ReactNode;
}

/** Adds hosts to Deck without leaving the form that needs them. */
export function NewHostButton({ onAdded, children }: Props): ReactNode {
  const t = useT();
  const mayAdd = useContext(MayAdd);
  const [open, setOpen] = useState(false);
  if (!mayAdd) return children;
  return (
    <div>
      <Button small onClick={() => setOpen(true)}>
        {t({ en: 'New host…', zh: '录入新主机…' })}
      </Button>
      {open ? <NewHostDialogs onAdded={onAdded} onClose={() => setOpen(false)} /> : null}
    </div>
  );
}
