'use client';

import { CircleCheck } from 'lucide-react';
import type { ReactNode } from 'react';
import { useAction } from '@/components/form/use-action';
import { useRequest } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { EmptyState, Panel } from '@/components/ui/panel';
import type { IncidentView, OpenIncidents } from '@/lib/alerts/incidents/view';
import { useT } from '@/lib/core/i18n/client';
import { groupTitles } from '@/lib/health/groups';
import { IncidentGroup } from './incident-group';
import { useRules } from './rule-texts';

/** Durations and next steps change without a write. */
const againMs = 5000;
/** This many of the worst incidents are shown in full. */
const IN_FULL = 3;
const natures = ['broken', 'risk', 'past'] as const;

interface Props {
  initial: OpenIncidents;
  mayAcknowledge: boolean;
}

export function OpenAlertsView({ initial, mayAcknowledge }: Props) {
  const t = useT();
  const { data = initial, isError } = useRequest(
    'listOpenIncidents',
    {},
    { initialData: initial, refetchInterval: againMs },
  );
  const { run, busy, error } = useAction('acknowledgeIncident', {
    success: { en: 'Acknowledged.', zh: '已确认。' },
  });
  const rules = useRules();
  const natureOf = ({ alerts, effect }: IncidentView): string | undefined =>
    natures.find((nature) => effect || alerts.some(({ rule }) => rules[rule].nature === nature));
  const groups = natures.map((nature) => ({
    nature,
    own: data.incidents.filter((each) => natureOf(each) === nature),
  }));
  const button = (id: string): ReactNode => (
    <Button
      small
      className="max-md:w-full"
      blocked={busy && t({ en: 'Saving…', zh: '正在保存…' })}
      onClick={() => run({ incidentId: id })}
    >
      {t({ en: 'Acknowledge', zh: '确认' })}
    </Button>
  );
  return (
    <div className="flex flex-col gap-3">
      {isError ? (
        <Notice kind="warning">
          {t({
            en: 'This list could not be updated and may be out of date.',
            zh: '无法更新此列表，内容可能已过期。',
          })}
        </Notice>
      ) : null}
      <ErrorNotice error={error} />
      {data.incidents.length === 0 ? (
        <Panel>
          <EmptyState
            title={
              <span className="inline-flex items-center gap-2">
                <CircleCheck aria-hidden className="size-4 text-running" />
                {t({ en: 'No open alerts', zh: '当前没有告警' })}
              </span>
            }
          >
            {t({
              en: 'New alerts appear here automatically, with one row for each incident.',
              zh: '新告警会自动显示在此处，每个事件一行。',
            })}
          </EmptyState>
        </Panel>
      ) : null}
      {groups.map(({ nature, own }, at) =>
        own.length > 0 ? (
          <IncidentGroup
            key={nature}
            label={t(groupTitles[nature])}
            incidents={own}
            inFull={IN_FULL - groups.slice(0, at).flatMap((each) => each.own).length}
            now={data.now}
            acknowledgeButton={mayAcknowledge ? button : undefined}
          />
        ) : null,
      )}
    </div>
  );
}
