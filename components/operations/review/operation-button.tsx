'use client';

import { type ComponentProps, type ReactNode, useState } from 'react';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { InputOf, Kind } from '@/lib/registry/kinds';
import type { OperationDialog } from './operation-dialog';

const Review = lazily<ComponentProps<typeof OperationDialog>>(async () => ({
  default: (await import('./operation-dialog')).OperationDialog,
}));

interface Props<K extends Kind> {
  label: Text;
  blocked?: Text | false;
  kind: K;
  input: InputOf<K>;
  title: Text;
  verb: Text;
  danger?: boolean;
}

/** A small button that opens the review of an operation without choices. */
export function OperationButton<K extends Kind>({ label, blocked, title, ...review }: Props<K>): ReactNode {
  const t = useT();
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button
        small
        kind={review.danger ? 'danger' : 'plain'}
        blocked={blocked && t(blocked)}
        onClick={() => setOpen(true)}
      >
        {t(label)}
      </Button>
      {open ? <Review {...review} title={t(title)} onClose={() => setOpen(false)} /> : null}
    </>
  );
}
