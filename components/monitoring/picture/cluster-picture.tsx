'use client';

import { Cpu, Database, Network, Server, Wrench } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/ui/button';
import { useHostName } from '@/components/ui/host-names';
import type { DdbRole } from '@/lib/core/dolphindb/perf-columns';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { cardsOf, type HostCard, type PictureHost } from '@/lib/core/topology/picture';
import { nodeRoleWords } from './words';

interface PictureNode {
  alias: string;
  role: DdbRole;
  host: string;
  port: number;
}

interface Parts<N> {
  /** What follows a node's icon. */
  node: (node: N) => ReactNode;
}

interface Props<N> extends Parts<N> {
  hosts: PictureHost[];
  nodes: N[];
  /** These nodes stay in sight however large the cluster is. */
  isNotable: (node: N) => boolean;
  caption?: ReactNode;
  /** It stands on the page itself, not in a panel. */
  bare?: boolean;
}

/** More would push the rest of a review or a form far down. Hosts with notable nodes come first. */
const MOST_CARDS = 12;

const icons: Partial<Record<DdbRole, typeof Cpu>> = { controller: Network, agent: Wrench, computenode: Cpu };

function Card<N extends PictureNode>({ card, node }: Parts<N> & { card: HostCard<N> }): ReactNode {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const { address, shown, folded } = card;
  const name = useHostName()(address);
  return (
    <div className="@container flex flex-col overflow-hidden rounded-md border border-line bg-panel">
      <p className="flex flex-wrap items-center gap-x-2 border-line border-b px-2.5 py-1.5">
        <Server aria-hidden className="@max-2xs:hidden size-4 shrink-0 text-muted" />
        <strong className="truncate font-semibold">{name}</strong>
        {name !== address ? <span className="truncate font-mono text-xs text-muted">{address}</span> : null}
      </p>
      <ul className="grid @2xl:grid-cols-2 grid-cols-1 gap-x-8 px-2.5 py-1 empty:hidden">
        {[...shown, ...(isOpen ? folded : [])].map((each) => {
          const Icon = icons[each.role] ?? Database;
          return (
            <li
              key={`${each.alias}:${each.port}`}
              className="flex min-h-7 flex-wrap items-center gap-x-1.5 text-sm"
            >
              <Icon
                aria-label={t(nodeRoleWords[each.role])}
                className="@max-2xs:sr-only size-3.5 shrink-0 text-muted"
              />
              {node(each)}
            </li>
          );
        })}
      </ul>
      {folded.length > 0 ? (
        <Button
          small
          kind="quiet"
          aria-expanded={isOpen}
          className="mx-2.5 my-1.5 self-start"
          onClick={() => setOpen(!isOpen)}
        >
          {t(
            isOpen
              ? { en: 'Show fewer', zh: '收起' }
              : { en: `Show ${counted(folded.length, 'node')}`, zh: `展开 ${folded.length} 个节点` },
          )}
        </Button>
      ) : null}
    </div>
  );
}

/** The picture of a cluster in forms, reviews and runs: a card for each host, with its nodes. */
export function ClusterPicture<N extends PictureNode>(props: Props<N>): ReactNode {
  const { hosts, nodes, isNotable, caption, bare, ...parts } = props;
  const t = useT();
  const [isWhole, setWhole] = useState(false);
  const cards = cardsOf(hosts, nodes, isNotable);
  const isCut = cards.length > MOST_CARDS;
  return (
    <figure className={bare ? undefined : 'border-line border-b p-3 last:border-b-0'}>
      <div className="grid grid-cols-[repeat(auto-fit,minmax(min(14rem,100%),1fr))] gap-3">
        {cards.slice(0, isWhole ? undefined : MOST_CARDS).map((card) => (
          <Card key={card.address} card={card} {...parts} />
        ))}
      </div>
      {isCut ? (
        <Button
          small
          kind="quiet"
          aria-expanded={isWhole}
          className="mt-2"
          onClick={() => setWhole(!isWhole)}
        >
          {t(
            isWhole
              ? { en: 'Show fewer', zh: '收起' }
              : { en: `Show all ${cards.length} hosts`, zh: `显示全部 ${cards.length} 台主机` },
          )}
        </Button>
      ) : null}
      {caption ? <figcaption className="mt-2 text-sm text-muted">{caption}</figcaption> : null}
    </figure>
  );
}
