'use client';

import { useT } from '@/lib/core/i18n/client';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { HostFindings } from './host-findings';

interface Props {
  hosts: HostRow[];
  chosen: string[];
  onChange: (chosen: string[]) => void;
}

/** Selects hosts from the inventory. */
export function HostChoice({ hosts, chosen, onChange }: Props) {
  const t = useT();
  const toggle = (id: string) =>
    onChange(chosen.includes(id) ? chosen.filter((each) => each !== id) : [...chosen, id]);
  return (
    <fieldset>
      <legend className="mb-1 font-medium">{t({ en: 'Hosts', zh: '主机' })}</legend>
      <ul className="divide-y divide-line rounded border border-line bg-panel">
        {hosts.map((host) => (
          <li key={host.id} className="flex flex-wrap items-center gap-x-3 px-3">
            <label className="flex items-center gap-3 py-2">
              <input
                type="checkbox"
                checked={chosen.includes(host.id)}
                onChange={() => toggle(host.id)}
                className="size-4"
              />
              <span className="w-48 font-mono text-[13px]">{host.name}</span>
            </label>
            <HostFindings host={host} />
            {host.clusters.length > 0 ? (
              <span className="text-[13px] text-muted">
                {host.clusters.map((cluster) => cluster.name).join(', ')}
              </span>
            ) : null}
          </li>
        ))}
      </ul>
    </fieldset>
  );
}
