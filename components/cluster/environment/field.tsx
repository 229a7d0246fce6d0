'use client';

import type { ComponentProps, ReactNode } from 'react';
import { SelectField } from '@/components/ui/field';
import { WordOptions } from '@/components/ui/word-options';
import { useT } from '@/lib/core/i18n/client';
import { environmentWords } from '@/lib/core/names/cluster-environment';

/** Its value is empty while no environment is set. */
export function EnvironmentField(props: Omit<ComponentProps<typeof SelectField>, 'label'>): ReactNode {
  const t = useT();
  return (
    <SelectField label={{ en: 'Environment', zh: '环境' }} {...props}>
      <option value="">{t({ en: 'Not set', zh: '未设置' })}</option>
      <WordOptions words={environmentWords} />
    </SelectField>
  );
}
