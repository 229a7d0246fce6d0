'use client';

import { Fragment } from 'react';
import { useT } from '@/lib/core/i18n/client';
import type { FoundView } from '@/lib/operations/take-over/view';

const labels = [
  ['home', { en: 'Home directory', zh: '主目录' }],
  ['config', { en: 'Config file', zh: '配置文件' }],
  ['log', { en: 'Log', zh: '日志' }],
] as const;

/** The paths of a discovered standalone server, for the user to check. */
export function FoundPaths({ paths }: Required<Pick<FoundView, 'paths'>>) {
  const t = useT();
  return (
    <dl className="grid grid-cols-[auto_1fr] gap-x-4 gap-y-1 border-line border-t px-4 py-3 text-sm">
      {labels.map(([part, label]) => (
        <Fragment key={part}>
          <dt className="text-muted">{t(label)}</dt>
          <dd className="break-all font-mono">{paths[part]}</dd>
        </Fragment>
      ))}
    </dl>
  );
}
