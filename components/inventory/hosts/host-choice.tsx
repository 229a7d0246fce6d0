'use client';

import type { ReactNode } from 'react';
import { useShortList } from '@/components/ui/short-list';
import { useT } from '@/lib/core/i18n/client';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { HostFindings } from './host-findings';

interface Props {
  hosts: HostRow[];
  chosen: string[];
  onChange: (chosen: string[]) => void;
  disabled?: boolean;
  /** What follows a host's state. By default, its clusters. */
  noteOf?: (host: HostRow) => string;
  /** The controls at the end of a host's row. */
  buttons?: ((host: HostRow) => ReactNode) | undefined;
}

const clustersOf = ({ clusters }: HostRow): string => clusters.map(({ name }) => name).join(', ');

/** Selects hosts from the inventory. */
export function HostChoice({
  hosts,
  chosen,
  onChange,
  disabled,
  noteOf = clustersOf,
  buttons,
}: Props): ReactNode {
  const t = useT();
  const toggle = (id: string) =>
    onChange(chosen.includes(id) ? chosen.filter((each) => each !== id) : [...chosen, id]);
  const { shown, search, footer } = useShortList(hosts, {
    search: {
      label: t({ en: 'Search hosts', zh: '搜索主机' }),
      textOf: (host) => `${host.name} ${host.address} ${noteOf(host)}`,
    },
  });
  return (
    <fieldset>
      <legend className="mb-1 font-medium">{t({ en: 'Hosts', zh: '主机' })}</legend>
      {search ? (
        <div className="mb-2 flex items-center gap-3">
          {search}
          <span className="text-muted">
            {t({ en: `${chosen.length} selected`, zh: `已选 ${chosen.length} 台` })}
          </span>
        </div>
      ) : null}
      <ul className="divide-y divide-line rounded border border-line bg-panel empty:hidden">
        {shown.map((host) => (
          <li key={host.id} className="flex flex-wrap items-center gap-x-3 px-3">
            <label className="flex items-center gap-3 py-2">
              <input
                type="checkbox"
                checked={chosen.includes(host.id)}
                disabled={disabled}
                onChange={() => toggle(host.id)}
                className="size-4"
              />
              <span className="w-48 font-mono text-sm">{host.name}</span>
            </label>
            <HostFindings host={host} />
            <span className="text-sm text-muted empty:hidden">{noteOf(host)}</span>
            <span className="ml-auto py-1 empty:hidden">{buttons?.(host)}</span>
          </li>
        ))}
      </ul>
      {footer}
    </fieldset>
  );
}
