'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { FoldRow } from '@/components/ui/fold-row';
import { OpeningRow } from '@/components/ui/opening-row';
import { Table, Td } from '@/components/ui/table';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import type { NodeLicence } from '@/lib/operations/licence/view';
import { Expiry } from './term-cells';
import { Terms } from './terms';
import { termWords } from './words';

function State({ node }: { node: NodeLicence }): ReactNode {
  const t = useT();
  if (!node.loaded) return <Badge tone="stopped">{t({ en: 'not responding', zh: '未应答' })}</Badge>;
  if (node.pending)
    return <Badge tone="attention">{t({ en: 'file not loaded yet', zh: '文件尚未加载' })}</Badge>;
  if (node.differs) return <Badge tone="attention">{t({ en: 'differs', zh: '不一致' })}</Badge>;
  if (node.unproven) return <Badge>{t({ en: 'file not compared', zh: '未与文件核对' })}</Badge>;
  return <Badge tone="running">{t({ en: 'matches host file', zh: '与主机一致' })}</Badge>;
}

function GroupRow({ same, at }: { same: [NodeLicence, ...NodeLicence[]]; at: number }): ReactNode {
  const t = useT();
  const [first] = same;
  const { loaded } = first;
  return (
    <OpeningRow
      columns={4}
      title={
        <>
          {t({ en: counted(same.length, 'node'), zh: `${same.length} 个节点` })}{' '}
          <span className="text-muted">{same.map(({ alias }) => alias).join(', ')}</span>
        </>
      }
      details={
        <>
          {loaded ? <Terms terms={loaded} /> : null}
          <ul className="text-sm">
            {same.map(({ alias, address, port, error }) => (
              <li key={alias}>
                {alias} <span className="font-mono text-muted">{`${address}:${port}`}</span>{' '}
                {error ? t(error.text) : null}
              </li>
            ))}
          </ul>
        </>
      }
    >
      <Td>{loaded?.client}</Td>
      <Td>{loaded ? <Expiry last={loaded.expiration} at={at} /> : null}</Td>
      <Td>
        <State node={first} />
      </Td>
    </OpeningRow>
  );
}

const kindOf = ({ loaded, pending, differs, unproven }: NodeLicence): string =>
  JSON.stringify(loaded ? [loaded, Boolean(pending), Boolean(differs), Boolean(unproven)] : []);

/** One row for the nodes that have the same licence in the same state. It starts open if they are not all alike. */
export function NodeLicences({ nodes, at }: { nodes: NodeLicence[]; at: number }): ReactNode {
  const t = useT();
  const heads = [
    { en: 'Nodes', zh: '节点' },
    termWords.client,
    termWords.expiration,
    { en: 'State', zh: '状态' },
  ];
  const title = t({ en: 'Licences loaded by the nodes', zh: '节点已加载的授权许可' });
  const groups = [...groupBy(nodes, kindOf)];
  const [first] = nodes;
  return (
    <FoldRow
      title={title}
      open={groups.length > 1}
      hint={
        first && groups.length === 1 ? (
          <>
            {t({ en: counted(nodes.length, 'node'), zh: `${nodes.length} 个节点` })} <State node={first} />
          </>
        ) : undefined
      }
    >
      <Table stack wide label={title} heads={heads.map(t)}>
        {groups.map(([key, same]) => (
          <GroupRow key={key} same={same} at={at} />
        ))}
      </Table>
    </FoldRow>
  );
}
