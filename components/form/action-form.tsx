'use client';

import type { ReactNode } from 'react';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Form } from '@/components/ui/form';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { type Action, useAction } from './use-action';

interface Props<T> {
  /** Calls the server action with the fields' values. */
  send: Action<void, T>;
  done: (data: T) => void;
  success: Text;
  /** Label of the submit button. */
  verb?: Text;
  buttonClass?: string;
  children: ReactNode;
}

const save: Text = { en: 'Save', zh: '保存' };

/** A form for one server action: its fields, then any error and the submit button. */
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
