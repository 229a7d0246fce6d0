'use client';

import type { MouseEvent, ReactNode } from 'react';
import { differences } from '@/lib/core/differences';
import { useT } from '@/lib/core/i18n/client';
import { Button } from './button';
import { Differences } from './differences';

/** The value that a form has read, and the current one. After `accept`, its next save replaces that. */
export interface Outdated {
  before: unknown;
  after: unknown;
  accept(): void;
}

/** What has changed since a form was opened. Inside a form, the button submits it, with its input as it is now. */
export function Conflict({ before, after, accept, retry }: Outdated & { retry?(): void }): ReactNode {
  const t = useT();
  const overwrite = ({ currentTarget }: MouseEvent<HTMLButtonElement>): void => {
    accept();
    if (currentTarget.form) currentTarget.form.requestSubmit();
    else retry?.();
  };
  return (
    <div className="mt-2 space-y-2">
      <Differences
        changes={differences(before, after)}
        heads={[
          { en: 'When you opened it', zh: '打开时' },
          { en: 'Now', zh: '当前' },
        ]}
      />
      <div className="flex flex-wrap gap-2">
        <Button onClick={overwrite}>{t({ en: 'Overwrite with my input', zh: '用我的输入覆盖' })}</Button>
        <Button onClick={() => location.reload()}>
          {t({ en: 'Discard my input and reload', zh: '放弃输入并刷新' })}
        </Button>
      </div>
    </div>
  );
}
