'use client';

import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { useShortList } from '@/components/ui/short-list';
import { useT } from '@/lib/core/i18n/client';
import type { HealthEntry } from '@/lib/health/types';
import { AcceptDialog } from './accept-dialog';
import { EntryRow } from './entry-row';
import { SendButton } from './send-button';

const MoveDataDialog = lazily(async () => ({ default: (await import('./move-data-dialog')).MoveDataDialog }));
const RebuildDialog = lazily(() => import('@/components/operations/review/rebuild-dialog'));

const hostsToRebuild = (hrefs: string[]): string[] => [
  ...new Set(hrefs.flatMap((href) => href.split('#rebuild=')[1] ?? [])),
];

interface EntryRows {
  rows: (label: string, entries: HealthEntry[]) => ReactNode;
  dialogs: ReactNode;
}

function EntryList({ label, children }: { label: string; children: ReactNode[] }): ReactNode {
  const { shown, footer } = useShortList(children, { size: 12 });
  return (
    <>
      <ul aria-label={label} className="divide-y divide-line">
        {shown}
      </ul>
      {footer}
    </>
  );
}

/** Lists Health's entries with their buttons. All lists of a page share the dialogs. */
export function useEntryRows(clusterId: string, mayOperate: boolean): EntryRows {
  const t = useT();
  const [accepting, setAccepting] = useState<HealthEntry>();
  const [isMoving, setMoving] = useState(false);
  const [rebuilding, setRebuilding] = useState<string[]>([]);
  useEffect(() => setRebuilding(hostsToRebuild([location.hash])), []);
  const moveButton = ({ fix }: HealthEntry): ReactNode =>
    mayOperate ? (
      <Button small onClick={() => setMoving(true)}>
        {t(fix.label)}
      </Button>
    ) : null;
  const rebuildButton = ({ evidence }: HealthEntry): ReactNode => {
    const hosts = hostsToRebuild(evidence.map(({ href }) => href));
    if (hosts.length === 0) return undefined;
    return mayOperate ? (
      <Button small onClick={() => setRebuilding(hosts)}>
        {t({ en: 'Rebuild the host…', zh: '重建主机…' })}
      </Button>
    ) : null;
  };
  const closeButton = ({ fix }: HealthEntry): ReactNode =>
    mayOperate ? (
      <SendButton name="closeDirectories" input={{ clusterId }}>
        {t(fix.label)}
      </SendButton>
    ) : null;
  const buttons: Record<string, (entry: HealthEntry) => ReactNode> = {
    'CONTAINER-DATA-INSIDE': moveButton,
    'INSPECT-OPEN-DIRECTORIES': closeButton,
  };
  const rows = (label: string, entries: HealthEntry[]) => (
    <EntryList label={label}>
      {entries.map((entry) => (
        <EntryRow key={entry.key} entry={entry} ownFix={(buttons[entry.key] ?? rebuildButton)(entry)}>
          {mayOperate && entry.accepted ? (
            <SendButton name="withdrawRisk" input={{ clusterId, key: entry.key }}>
              {t({ en: 'Stop accepting', zh: '撤销接受' })}
            </SendButton>
          ) : null}
          {mayOperate && !entry.accepted && ['critical', 'warning'].includes(entry.level) ? (
            <Button small onClick={() => setAccepting(entry)}>
              {t({ en: 'Accept risk…', zh: '接受风险…' })}
            </Button>
          ) : null}
        </EntryRow>
      ))}
    </EntryList>
  );
  const dialogs = (
    <>
      {isMoving ? <MoveDataDialog clusterId={clusterId} onClose={() => setMoving(false)} /> : null}
      {mayOperate && rebuilding.length > 0 ? (
        <RebuildDialog clusterId={clusterId} hosts={rebuilding} onClose={() => setRebuilding([])} />
      ) : null}
      {mayOperate && accepting ? (
        <AcceptDialog clusterId={clusterId} entry={accepting} onClose={() => setAccepting(undefined)} />
      ) : null}
    </>
  );
  return { rows, dialogs };
}
