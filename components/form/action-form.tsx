'use client';

import type { ReactNode } from 'react';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Form } from '@/components/ui/form';
import { useT } from '@/lib/i18n/client';
import type { Text } from '@/lib/text';
import { type Action, useAction } from './use-action';

interface Props<T> {
  /** Calls the server action with what the fields hold. */
  send: Action<void, T>;
  done: (data: T) => void;
  success: Text;
  /** What the button says. */
  verb?: Text;
  buttonClass?: string;
  children: ReactNode;
}

const save: Text = { en: 'Save', zh: '保存' };

/** Fields that go to one server action: below them what went wrong, and the button that sends them. */
export function ActionForm<T>({ send, done, success, verb = save, buttonClass, children }: Props<T>) {
  const t = useT();
  const { run, busy, error } = useAction(send, { done, success });
  return (
    <Form onSubmit={run}>
      {children}
      <ErrorNotice error={error} />
      <Button type="submit" kind="primary" busy={busy} className={buttonClass}>
        {t(verb)}
      </Button>
    </Form>
  );
}
