'use client';

import { useRouter } from 'next/navigation';
import type { ReactNode } from 'react';
import { Form } from '@/components/ui/form';
import type { Fields } from './use-fields';

interface Props {
  form: Fields<Record<string, string>>;
  action: string;
  children: ReactNode;
}

/** A form that opens the page `action`, with its values in the address. */
export function FilterForm({ form, action, children }: Props): ReactNode {
  const router = useRouter();
  const given = () => Object.entries(form.checked()).filter(([, value]) => value);
  return (
    <Form
      form={form}
      className="flex flex-wrap items-end gap-3 border-line border-b p-3"
      onSubmit={() => router.push(`${action}?${new URLSearchParams(given())}`)}
    >
      {children}
    </Form>
  );
}
