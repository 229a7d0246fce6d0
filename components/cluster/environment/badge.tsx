'use client';

import { ShieldAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { cx } from '@/components/ui/cx';
import { useT } from '@/lib/core/i18n/client';
import { type Environment, environmentWords } from '@/lib/core/names/cluster-environment';

/** Production is the only filled badge in the console, so that it cannot be taken for a state. */
export function EnvironmentBadge({ environment }: { environment?: Environment | undefined }): ReactNode {
  const t = useT();
  if (!environment) return null;
  const isProduction = environment === 'production';
  return (
    <span
      className={cx(
        'inline-flex shrink-0 items-center gap-1 rounded border px-1.5 align-middle text-sm whitespace-nowrap',
        isProduction
          ? 'border-ink bg-ink font-semibold text-ground uppercase print:bg-transparent print:text-ink'
          : 'border-line font-normal text-muted',
      )}
    >
      {isProduction && <ShieldAlert aria-hidden className="size-3.5 shrink-0" />}
      {t(environmentWords[environment])}
    </span>
  );
}
