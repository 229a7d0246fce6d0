'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { DayAndTime } from '@/components/ui/day-and-time';
import { Link } from '@/components/ui/link';
import { OpeningRow } from '@/components/ui/opening-row';
import { Table, Td } from '@/components/ui/table';
import { useWhen } from '@/components/ui/time';
import type { ShownEntry } from '@/lib/audit-search/shown-entry';
import { useT } from '@/lib/core/i18n/client';
import { outcomeTones } from './words';

const NOTE = { en: 'Note', zh: '备注' };
const HEADS = [
  { en: 'Time', zh: '时间' },
  { en: 'User', zh: '用户' },
  { en: 'Action', zh: '操作' },
  { en: 'Outcome', zh: '结果' },
];

function Details({ entry }: { entry: ShownEntry }): ReactNode {
  const t = useT();
  const when = useWhen();
  const { at, user, address, note, pairs, action, runId } = entry;
  const facts = [
    [t({ en: 'Time', zh: '时间' }), when.time(at)],
    [t({ en: 'By', zh: '操作人' }), address ? `${user} · ${address}` : user],
    ...(note ? [[t(NOTE), note]] : []),
    ...pairs,
    [t({ en: 'Code', zh: '代码' }), action],
  ];
  return (
    <>
      <dl className="grid gap-x-4 gap-y-0.5 text-sm md:grid-cols-[max-content_1fr]">
        {facts.map(([name, value]) => (
          <div key={`${name} ${value}`} className="contents">
            <dt className="text-muted">{name}</dt>
            <dd className="wrap-anywhere whitespace-pre-wrap">{value}</dd>
          </div>
        ))}
      </dl>
      {runId ? (
        <Link className="self-start text-accent underline" href={`/runs/${runId}`}>
          {t({ en: 'Open the run', zh: '查看任务' })}
        </Link>
      ) : null}
    </>
  );
}

export function AuditTable({ entries }: { entries: ShownEntry[] }): ReactNode {
  const t = useT();
  const when = useWhen();
  const hasNotes = entries.some(({ note }) => note);
  const heads = hasNotes ? [...HEADS, NOTE] : HEADS;
  return (
    <Table stack label={t({ en: 'Audit log', zh: '审计日志' })} heads={heads.map(t)}>
      {entries.map((entry) => {
        const { id, at, user, sentence, context, outcome, outcomeWord, note } = entry;
        const tone = outcomeTones[outcome];
        return (
          <OpeningRow
            key={id}
            columns={heads.length}
            before={
              <>
                <Td className="text-muted">
                  <time dateTime={at} title={when.time(at)}>
                    <DayAndTime at={at} />
                  </time>
                </Td>
                <Td>
                  <div className="max-w-32 truncate xl:max-w-56">{user}</div>
                </Td>
              </>
            }
            title={
              <>
                {sentence}
                {context ? <span className="text-muted"> · {context}</span> : null}
              </>
            }
            details={<Details entry={entry} />}
          >
            {tone ? (
              <Td>
                <Badge tone={tone}>{outcomeWord}</Badge>
              </Td>
            ) : (
              <Td phone="hidden" className="text-muted">
                {outcomeWord}
              </Td>
            )}
            {hasNotes ? (
              <Td phone={note ? 'wide' : 'hidden'}>
                <div className="truncate md:max-w-40 xl:max-w-56">{note}</div>
              </Td>
            ) : null}
          </OpeningRow>
        );
      })}
    </Table>
  );
}
