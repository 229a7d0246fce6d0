'use client';

import { Button } from '@/components/ui/button';
import { Notice } from '@/components/ui/notice';
import type { MoveOffer } from '@/lib/cluster/revisions/types';
import { useT } from '@/lib/core/i18n/client';

/** Offers to move the files of each edited path. */
export function MoveOffers({
  offers,
  onChoose,
}: {
  offers: MoveOffer[];
  onChoose: (offer: MoveOffer) => void;
}) {
  const t = useT();
  return (
    <Notice
      kind="info"
      title={t({
        en: 'Changing a path does not move its files. Deck can move them and change the path, one node at a time.',
        zh: '仅修改路径不会迁移文件。Deck 可以逐个节点迁移文件并修改路径。',
      })}
    >
      <ul className="flex flex-col gap-1">
        {offers.map((offer) => (
          <li key={`${offer.alias} ${offer.parameter} ${offer.to}`} className="flex items-center gap-3">
            <Button small onClick={() => onChoose(offer)}>
              {t({ en: 'Move the files…', zh: '迁移文件…' })}
            </Button>
            <span className="wrap-anywhere font-mono text-sm">
              {offer.alias} {offer.parameter} → {offer.to}
            </span>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
