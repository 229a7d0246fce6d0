'use client';

import type { ReactNode } from 'react';
import { type Tone, ToneIcon } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';
import { useT } from '@/lib/core/i18n/client';
import type { PictureHost } from '@/lib/core/topology/picture';

interface Props {
  hosts: PictureHost[];
  stateOf: (address: string) => { tone: Tone; words: string };
  chosen: string | undefined;
  onChoose: (address: string | undefined) => void;
}

/** Every host of a large cluster as a small tile, which opens its card. */
export function HostTiles({ hosts, stateOf, chosen, onChoose }: Props): ReactNode {
  const t = useT();
  const longest = Math.min(24, Math.max(...hosts.map(({ name, address }) => (name ?? address).length)));
  return (
    <ul
      aria-label={t({ en: 'All hosts', zh: '所有主机' })}
      className="live grid max-h-56 gap-1 overflow-y-auto rounded-md border border-line bg-panel p-2 text-[12px]"
      style={{ gridTemplateColumns: `repeat(auto-fill, minmax(calc(${longest}ch + 2.5rem), 1fr))` }}
    >
      {hosts.map(({ address, name = address }) => {
        const { tone, words } = stateOf(address);
        return (
          <li key={address}>
            <button
              type="button"
              aria-label={`${name}: ${words}`}
              aria-pressed={address === chosen}
              title={`${address}: ${words}`}
              onClick={() => onChoose(address === chosen ? undefined : address)}
              className={cx(
                'flex h-6 w-full items-center gap-1 rounded px-1.5 ring-accent hover:ring-1 aria-pressed:ring-2',
                tone === 'failed' ? 'bg-failed-ground font-semibold text-failed' : 'bg-ground',
              )}
            >
              <ToneIcon tone={tone} />
              <span className="truncate">{name}</span>
            </button>
          </li>
        );
      })}
    </ul>
  );
}
