'use client';

import { type ComponentProps, type ReactNode, useState } from 'react';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { useT } from '@/lib/core/i18n/client';

export const EnvironmentDialog = lazily(() => import('./dialog'));

export const setEnvironmentWords = { en: 'Set the environment…', zh: '设置环境…' };

/** For a draft, which has no menu. */
export function EnvironmentButton(
  props: Omit<ComponentProps<typeof EnvironmentDialog>, 'onClose'>,
): ReactNode {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button kind="quiet" onClick={() => setOpen(true)}>
        {t(setEnvironmentWords)}
      </Button>
      {isOpen ? <EnvironmentDialog {...props} onClose={() => setOpen(false)} /> : null}
    </>
  );
}
