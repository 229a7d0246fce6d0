'use client';

import type { ReactNode } from 'react';
import { useT } from '@/lib/core/i18n/client';
import type { LicenceTerms } from '@/lib/inventory/licences/terms';
import { Expiry, Kind, Limit, UpTo } from './term-cells';
import { termWords } from './words';

/** What a licence allows. With `at`, in epoch ms, it starts with the expiry. */
export function Terms({ terms, at }: { terms: LicenceTerms; at?: number }): ReactNode {
  const t = useT();
  const term = (name: keyof typeof termWords, value: ReactNode, className?: string): ReactNode => (
    <div>
      <dt className="text-sm text-muted">{t(termWords[name])}</dt>
      <dd className={className}>{value}</dd>
    </div>
  );
  return (
    <dl className="flex flex-wrap gap-x-8 gap-y-2">
      {at === undefined
        ? null
        : term('expiration', <Expiry last={terms.expiration} at={at} />, 'font-semibold')}
      {term('client', terms.client, 'wrap-anywhere')}
      {term('kind', <Kind kind={terms.authorization} />)}
      {term('nodes', <Limit value={terms.maxNodes} />)}
      {term('cores', <Limit value={terms.maxCoresPerNode} />)}
      {term('memory', <Limit value={terms.maxMemoryPerNodeGb} unit=" GB" />)}
      {term('version', <UpTo version={terms.version} />)}
    </dl>
  );
}
