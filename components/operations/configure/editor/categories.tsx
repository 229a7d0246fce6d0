'use client';

import { type ReactNode, useId } from 'react';
import { useT } from '@/lib/core/i18n/client';
import { categoryWord, inOrder } from './category-words';

interface Props {
  categories: (string | undefined)[];
  chosen: string | undefined;
  onChoose: (category: string) => void;
}

/** As radio buttons, the categories take one press of Tab. */
export function Categories({ categories, chosen, onChoose }: Props): ReactNode {
  const t = useT();
  const group = useId();
  return (
    <fieldset aria-label={t({ en: 'Categories', zh: '分类' })} className="flex flex-wrap gap-1.5 px-4 pb-3">
      {inOrder(categories).map((name) => (
        <label
          key={name}
          className="relative rounded-full border border-line px-2.5 py-0.75 outline-accent outline-offset-1 hover:border-line-strong has-checked:border-accent has-checked:bg-accent has-checked:text-accent-ink has-focus-visible:outline-2"
        >
          <input
            type="radio"
            className="absolute inset-0 size-full cursor-pointer opacity-0"
            name={group}
            checked={chosen === name}
            onChange={() => onChoose(name)}
          />
          {t(categoryWord(name))}
        </label>
      ))}
    </fieldset>
  );
}
