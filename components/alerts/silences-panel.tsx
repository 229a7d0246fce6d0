'use client';

import { BellOff } from 'lucide-react';
import { useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { useHostLabel } from '@/components/ui/host-names';
import { OpeningRow } from '@/components/ui/opening-row';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import type { SilenceRow } from '@/lib/alerts/rules/silences';
import { subjectLabel } from '@/lib/alerts/words';
import { actorName } from '@/lib/core/format/actor-name';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { useRules } from './rule-texts';
import { type SilenceChoices, SilenceForm } from './silence-form';

interface Props extends SilenceChoices {
  rows: SilenceRow[];
}

const heads = [
  { en: 'Reason', zh: '原因' },
  { en: 'Ends', zh: '结束时间' },
  { en: 'State', zh: '状态' },
] as const;
const addLabel = { en: 'Add silence', zh: '添加静默' };
const endLabel = { en: 'End silence', zh: '结束静默' };

export function SilencesPanel({ rows, ...choices }: Props) {
  const t = useT();
  const labelOf = useHostLabel();
  const kinds = useRules();
  const mayChange = (clusterId: string | undefined) =>
    choices.maySilenceAll || choices.clusters.some(({ id }) => id === clusterId);
  const [adding, setAdding] = useState(Boolean(choices.suggested && mayChange(choices.suggested.clusterId)));
  const [ending, setEnding] = useState<SilenceRow>();
  const scopeOf = ({ cluster, rule, subject }: SilenceRow): string =>
    [
      cluster?.name ?? t({ en: 'all clusters', zh: '所有集群' }),
      t(rule ? kinds[rule].name : { en: 'all rules', zh: '所有规则' }),
      ...(subject ? [labelOf(t(subjectLabel(subject)))] : []),
    ].join(' · ');
  const current = rows.filter(({ active }) => active);
  const { shown, search, footer } = useShortList([...new Set([...current, ...rows])], {
    search: {
      label: t({ en: 'Search silences', zh: '搜索静默' }),
      textOf: (row) => `${row.reason} ${scopeOf(row)} ${row.createdBy}`,
    },
  });
  const add = mayChange(choices.clusters[0]?.id) && (
    <Button small kind="primary" onClick={() => setAdding(true)}>
      <BellOff aria-hidden className="size-4" />
      {t(addLabel)}
    </Button>
  );
  const title = t({ en: 'Silences', zh: '静默' });
  return (
    <Panel
      title={
        rows.length > 0
          ? t({ en: `${counted(current.length, 'silence')} in effect`, zh: `${current.length} 条静默生效中` })
          : title
      }
      actions={
        <>
          {search}
          {add}
        </>
      }
    >
      {rows.length === 0 ? (
        <EmptyState title={t({ en: 'No silences', zh: '没有静默' })}>
          {t({
            en: 'A silence stops Deck from sending new alerts, for example during maintenance. When the silence ends, Deck sends the alerts that are still open.',
            zh: '静默期间（如维护时）不发送新告警。静默结束时仍未恢复的告警会随即发送。',
          })}
        </EmptyState>
      ) : (
        <Table stack label={title} heads={heads.map(t)}>
          {shown.map((row) => (
            <OpeningRow
              key={row.id}
              columns={heads.length}
              title={
                <>
                  {row.reason}
                  <span className="text-muted"> · {scopeOf(row)}</span>
                </>
              }
              details={
                <p>
                  {t({ en: 'Created by ', zh: '创建人：' })}
                  {t(actorName(row.createdBy))}
                </p>
              }
            >
              <Td label={t(heads[1])}>
                <Time at={row.endsAt} exact />
              </Td>
              <Td phone="wide">
                <div className="flex items-center gap-2">
                  <Badge tone={row.active ? 'attention' : 'stopped'}>
                    {t(row.active ? { en: 'active', zh: '生效中' } : { en: 'ended', zh: '已结束' })}
                  </Badge>
                  {row.active && mayChange(row.cluster?.id) ? (
                    <Button small onClick={() => setEnding(row)}>
                      {t(endLabel)}
                    </Button>
                  ) : null}
                </div>
              </Td>
            </OpeningRow>
          ))}
        </Table>
      )}
      {footer}
      <Dialog open={adding} onClose={() => setAdding(false)} title={t(addLabel)}>
        {adding ? <SilenceForm {...choices} done={() => setAdding(false)} /> : null}
      </Dialog>
      <RemoveDialog
        row={ending}
        remove={({ id }) => post('endSilence', { silenceId: id, clusterId: ending?.cluster?.id })}
        onClose={() => setEnding(undefined)}
        title={endLabel}
        action={endLabel}
        kind="primary"
        success={{ en: 'Silence ended.', zh: '静默已结束。' }}
      >
        <p>
          {t({
            en: 'When you end this silence, Deck will send the alerts that were silenced, unless they have already cleared.',
            zh: '被此静默拦下且仍未恢复的告警将随即发送。',
          })}
        </p>
      </RemoveDialog>
    </Panel>
  );
}
