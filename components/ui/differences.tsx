'use client';

import type { ReactNode } from 'react';
import type { Difference } from '@/lib/core/changes/differences';
import { useLocale, useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { pathWords, valueWords } from '@/lib/platform/audit/details';

const beforeAndAfter: [Text, Text] = [
  { en: 'Before', zh: '变更前' },
  { en: 'After', zh: '变更后' },
];
const cell = 'py-1 pr-3 text-left align-top break-words';

/** The fields that differ between two states of an object, with both values. */
export function Differences({
  changes,
  heads = beforeAndAfter,
}: {
  changes: Difference[];
  heads?: [Text, Text];
}): ReactNode {
  const t = useT();
  const locale = useLocale();
  const shown = (value: unknown, field: string[]): ReactNode =>
    [value]
      .flat()
      .map((each) => valueWords(each, locale, field.at(-1)))
      .filter(Boolean)
      .join('\n') || t({ en: 'none', zh: '无' });
  return (
    <table className="w-full table-fixed text-sm">
      <thead>
        <tr>
          {[{ en: 'Field', zh: '项目' }, ...heads].map((head) => (
            <th key={head.en} className={`${cell} font-medium`}>
              {t(head)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody className="whitespace-pre-line">
        {changes.map(({ field, before, after }) => (
          <tr key={field.join('\n')} className="border-line border-t">
            <td className={cell}>{pathWords(field, locale)}</td>
            <td className={cell}>{shown(before, field)}</td>
            <td className={cell}>{shown(after, field)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
