'use client';

import type { ReactNode } from 'react';
import { shownError } from '@/components/form/use-request';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FoldRow } from '@/components/ui/fold-row';
import { Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import { useT } from '@/lib/core/i18n/client';
import { grouped } from '@/lib/health/groups';
import type { Incident } from '@/lib/state/answers';
import { isOutage } from './answers/headline';
import { HealthAnswers } from './answers/health-answers';
import { AreaList } from './area-list';
import { SendButton } from './send-button';
import { useEntryRows } from './use-entry-rows';
import { useHealth } from './use-health';

interface Props {
  clusterId: string;
  children?: ReactNode;
  mayOperate: boolean;
}

export function HealthPage({ clusterId, mayOperate, children }: Props): ReactNode {
  const t = useT();
  const { data: health, error } = useHealth(clusterId);
  const { rows, dialogs } = useEntryRows(clusterId, mayOperate);
  const checking = <Spinner label={t({ en: 'Checking…', zh: '正在检查…' })} />;
  // An old list could show a failing cluster as healthy.
  if (error) return <ErrorNotice error={shownError(error)} />;
  if (!health) return checking;
  const explained = ({ key }: Incident): ReactNode => {
    const own = health.entries.filter(({ accepted, incident }) => !accepted && incident === key);
    const title = t({ en: `Affected checks (${own.length})`, zh: `受影响的检查（${own.length}）` });
    return own.length > 0 ? (
      <details>
        <summary className="cursor-pointer text-sm text-accent">{title}</summary>
        {rows(title, own)}
      </details>
    ) : null;
  };
  const groups = grouped(health.entries.filter(({ accepted, incident }) => accepted || !incident));
  const hasIncidents = health.answers.incidents.some(({ level }) => level !== 'info');
  return (
    <div className="flex flex-col gap-3">
      <HealthAnswers
        clusterId={clusterId}
        answers={health.answers}
        mayOperate={mayOperate}
        details={explained}
      />
      <Panel
        title={t(hasIncidents ? { en: 'Other checks', zh: '其他检查' } : { en: 'Checks', zh: '各项检查' })}
        actions={
          <>
            {health.checking ? checking : null}
            {mayOperate ? (
              <SendButton name="checkHealth" input={{ clusterId }}>
                {t({ en: 'Check now', zh: '立即检查' })}
              </SendButton>
            ) : null}
          </>
        }
      >
        <div className="divide-y divide-line">
          {groups.some(({ name }) => ['broken', 'risk', 'unknown'].includes(name)) ? null : (
            <p className="px-4 py-3 text-muted">
              {t(
                hasIncidents
                  ? { en: 'Deck has found no other problem.', zh: '未发现其他问题。' }
                  : {
                      en: 'Nothing is broken, and every check has a current result.',
                      zh: '当前没有故障，各项检查均有最新结果。',
                    },
              )}
            </p>
          )}
          {groups.map(({ name, title, entries }) => (
            <FoldRow
              key={name}
              title={t(title)}
              open={name === 'broken' || (name === 'risk' && !isOutage(health.answers))}
            >
              {rows(t(title), entries)}
            </FoldRow>
          ))}
          <AreaList health={health} />
          {children}
        </div>
      </Panel>
      {dialogs}
    </div>
  );
}
