'use client';

import { useState } from 'react';
import { Badge, type Tone } from '@/components/ui/badge';
import { Table, Td } from '@/components/ui/table';
import { Pager } from '@/components/workspace/data/parts';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { replicaStateTexts } from '@/lib/operations/replicas/health/texts';
import type { Problem, Replica } from '@/lib/operations/replicas/health/types';

const PAGE = 5;

const tones: Partial<Record<Replica['state'], Tone>> = {
  ok: 'running',
  corrupted: 'failed',
  absent: 'failed',
  offline: 'stopped',
  unregistered: 'stopped',
};

function ReplicaLine({ replica }: { replica: Replica }) {
  const t = useT();
  const { alias, state, version, rows } = replica;
  return (
    <li className="flex flex-wrap items-center gap-2 py-px">
      {alias}
      <Badge tone={tones[state] ?? 'attention'}>{t(replicaStateTexts[state])}</Badge>
      <span className="text-muted tabular-nums">
        {t({ en: `version ${version}`, zh: `版本 ${version}` })}
        {rows === undefined ? null : t({ en: `, ${counted(rows, 'row')}`, zh: `，${rows} 行` })}
      </span>
    </li>
  );
}

/** Chunks with each of their replicas. `keep` marks the replica that a repair builds on. */
export function ProblemTable({
  label,
  chunks,
}: {
  label: string;
  chunks: (Problem & { keep?: string | undefined })[];
}) {
  const t = useT();
  const [wanted, setOffset] = useState(0);
  const offset = wanted < chunks.length ? wanted : 0;
  const shown = chunks.slice(offset, offset + PAGE);
  const heads = [
    { en: 'Chunk', zh: 'Chunk' },
    { en: 'Version on the leader', zh: 'leader 上的版本' },
    { en: 'Replicas', zh: '副本' },
  ];
  return (
    <div>
      <Table label={label} heads={heads.map(t)}>
        {shown.map(({ id, path, version, replicas, keep }) => (
          <tr key={id}>
            <Td className="wrap-anywhere w-2/5 font-mono text-sm" title={id}>
              {path}
            </Td>
            <Td className="w-44 tabular-nums">{version}</Td>
            <Td>
              {replicas.length === 0 ? t({ en: 'none', zh: '无' }) : null}
              <ul>
                {replicas.map((replica) => (
                  <ReplicaLine key={replica.alias} replica={replica} />
                ))}
              </ul>
              {keep ? (
                <strong>
                  {t({
                    en: `If you repair this chunk, Deck treats the replica on ${keep} as the correct one.`,
                    zh: `修复此 chunk 时，将以 ${keep} 上的副本为准。`,
                  })}
                </strong>
              ) : null}
            </Td>
          </tr>
        ))}
      </Table>
      <Pager offset={offset} shown={shown.length} total={chunks.length} size={PAGE} onGo={setOffset} />
    </div>
  );
}
