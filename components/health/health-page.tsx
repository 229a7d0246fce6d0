'use client';

import type { ReactNode } from 'react';
import { shownError } from '@/components/form/requests';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import { useT } from '@/lib/core/i18n/client';
import { countWords } from '@/lib/health/words';
import type { Incident } from '@/lib/state/answers';
import { isOutage } from './answers/headline';
import { HealthAnswers } from './answers/health-answers';
import { AreaList } from './area-list';
import { Fold } from './fold';
import { SendButton } from './send-button';
import { type HealthActions, useEntryRows } from './use-entry-rows';
import { useHealth } from './use-health';

interface Props {
  clusterId: string;
  children?: ReactNode;
  /** Absent for viewers. */
  actions?: HealthActions;
}

export function HealthPage({ clusterId, actions, children }: Props): ReactNode {
  const t = useT();
  const { data: health, error, refetch } = useHealth(clusterId);
  const { rows, dialogs } = useEntryRows(clusterId, actions, refetch);
  const checking = <Spinner label={t({ en: 'Checking…', zh: '正在检查…' })} />;
  // An old list could show a failing cluster as healthy.
  if (error) return <ErrorNotice error={shownError(error)} />;
  if (!health) return checking;
  const explained = ({ key }: Incident): ReactNode => {
    const own = health.entries.filter(({ accepted, incident }) => !accepted && incident === key);
    const title = t({ en: `Affected checks (${own.length})`, zh: `受影响的检查（${own.length}）` });
    return own.length > 0 ? (
      <details>
        <summary className="cursor-pointer text-[13px] text-accent">{title}</summary>
        {rows(title, own)}
      </details>
    ) : null;
  };
  const separate = health.entries.filter(({ accepted, incident }) => !accepted && !incident);
  const open = separate.filter(({ level }) => level !== 'info');
  const { incidents } = health.answers;
  const unchecked = open.filter(({ level }) => level === 'unknown');
  const later = open.filter(({ level }) => level === 'warning' && isOutage(health.answers));
  const urgent = open.filter((entry) => entry.level !== 'unknown' && !later.includes(entry));
  const uncheckedTitle = t({ en: `Not checked (${unchecked.length})`, zh: `未检查（${unchecked.length}）` });
  const laterTitle = t({ en: `Less urgent (${later.length})`, zh: `可稍后处理（${later.length}）` });
  const notes = separate.filter(({ level }) => level === 'info');
  const risks = health.entries.filter(({ accepted }) => accepted);
  const risksTitle = t({ en: `Accepted risks (${risks.length})`, zh: `已接受的风险（${risks.length}）` });
  const notesTitle = t({ en: `Notes (${notes.length})`, zh: `提示（${notes.length}）` });
  return (
    <div className="flex flex-col gap-3">
      <HealthAnswers
        clusterId={clusterId}
        answers={health.answers}
        mayOperate={Boolean(actions)}
        details={explained}
      />
      <Panel
        title={t(
          incidents.some(({ level }) => level !== 'info')
            ? { en: 'Other checks', zh: '其他检查' }
            : countWords(health),
        )}
        actions={
          <>
            {health.checking ? checking : null}
            {actions ? (
              <SendButton kind="plain" send={() => actions.check({ clusterId })} done={refetch}>
                {t({ en: 'Check now', zh: '立即检查' })}
              </SendButton>
            ) : null}
          </>
        }
      >
        <div className="divide-y divide-line">
          {urgent.length > 0 ? rows(t({ en: 'Problems', zh: '问题' }), urgent) : null}
          {open.length === 0 ? (
            <p className="px-4 py-3 text-muted">
              {t(
                incidents.length > 0
                  ? { en: 'Deck has found no other problem.', zh: '未发现其他问题。' }
                  : { en: 'Every check has a current result.', zh: '各项检查均有最新结果。' },
              )}
            </p>
          ) : null}
          {later.length > 0 ? <Fold title={laterTitle}>{rows(laterTitle, later)}</Fold> : null}
          {unchecked.length > 0 ? (
            <Fold title={uncheckedTitle}>{rows(uncheckedTitle, unchecked)}</Fold>
          ) : null}
          {risks.length > 0 ? <Fold title={risksTitle}>{rows(risksTitle, risks)}</Fold> : null}
          {notes.length > 0 ? <Fold title={notesTitle}>{rows(notesTitle, notes)}</Fold> : null}
          <AreaList health={health} />
          {children}
        </div>
      </Panel>
      {dialogs}
    </div>
  );
}
