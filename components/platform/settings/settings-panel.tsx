'use client';

import { type ReactNode, useState } from 'react';
import { type Noted, useAction } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { Button } from '@/components/ui/button';
import { DialogButton, useCloseDialog } from '@/components/ui/dialog-button';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { Form } from '@/components/ui/form';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Replaced, SaveName } from '@/lib/entry/api/requests';

interface FormProps<N extends SaveName, Draft> {
  request: N;
  saved: Replaced<N>;
  /** What the form holds when it opens. */
  initial: Draft;
  inputOf: (draft: Draft) => Noted<N>;
  children: (draft: Draft, setDraft: (draft: Draft) => void) => ReactNode;
}

interface Props<N extends SaveName, Draft> extends FormProps<N, Draft> {
  title: Text;
  /** The stored settings, as label and value. */
  facts: [Text, ReactNode][];
  mayEdit: boolean;
}

function EditForm<N extends SaveName, Draft>({
  request,
  saved,
  initial,
  inputOf,
  children,
}: FormProps<N, Draft>): ReactNode {
  const t = useT();
  const close = useCloseDialog();
  const [draft, setDraft] = useState(initial);
  const { run, busy, error } = useAction(useSave(request, saved), {
    done: close,
    success: { en: 'Saved.', zh: '已保存。' },
  });
  return (
    <Form onSubmit={() => run(inputOf(draft))}>
      {children(draft, setDraft)}
      <DialogFooter onClose={close} error={error}>
        <Button type="submit" kind="primary" busy={busy}>
          {t({ en: 'Save', zh: '保存' })}
        </Button>
      </DialogFooter>
    </Form>
  );
}

/** Settings that are saved together: their values, and their form behind a button. */
export function SettingsPanel<N extends SaveName, Draft>({
  title,
  facts,
  mayEdit,
  ...form
}: Props<N, Draft>): ReactNode {
  const t = useT();
  return (
    <Panel
      title={t(title)}
      actions={
        mayEdit && (
          <DialogButton small label={t({ en: 'Edit…', zh: '编辑…' })} title={t(title)}>
            <EditForm {...form} />
          </DialogButton>
        )
      }
    >
      <dl className="flex flex-col gap-1.5 px-4 py-3">
        {facts.map(([label, value]) => (
          <div key={label.en} className="grid gap-x-4 md:grid-cols-[16rem_1fr]">
            <dt className="text-muted">{t(label)}</dt>
            <dd className="wrap-anywhere">{value}</dd>
          </div>
        ))}
      </dl>
    </Panel>
  );
}
