'use client';

import type { ReactNode } from 'react';
import { Button, type ButtonKind } from '@/components/ui/button';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { ErrorNotice, type ShownError } from '@/components/ui/error-notice';
import { Form, type FormBinding } from '@/components/ui/form';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

interface Props {
  form: FormBinding & { busy: boolean; error: ShownError | undefined };
  /** Label of the submit button. */
  verb?: Text;
  kind?: ButtonKind;
  blocked?: Text | false | undefined;
  /** Adds a dialog's Cancel button. */
  onClose?: () => void;
  /** A minor control beside that button. */
  aside?: ReactNode;
  className?: string;
  buttonClass?: string;
  children: ReactNode;
}

const save: Text = { en: 'Save', zh: '保存' };

/** A form from `useRequestForm`: its fields, then any error and the submit button. */
export function ActionForm(props: Props): ReactNode {
  const { form, verb = save, kind = 'primary', blocked, onClose, aside, className, buttonClass } = props;
  const t = useT();
  const button = (
    <Button
      type="submit"
      kind={kind}
      busy={form.busy}
      blocked={blocked && t(blocked)}
      className={buttonClass}
    >
      {t(verb)}
    </Button>
  );
  return (
    <Form form={form} className={className}>
      {props.children}
      <ErrorNotice error={form.error} />
      {onClose ? (
        <DialogFooter onClose={onClose} aside={aside}>
          {button}
        </DialogFooter>
      ) : (
        button
      )}
    </Form>
  );
}
