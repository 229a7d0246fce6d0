'use client';

import { useRouter } from 'next/navigation';
import { shownError } from '@/components/form/use-request';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import { useWhen } from '@/components/ui/time';
import type { DocumentDiff, RevisionView } from '@/lib/cluster/revisions/types';
import { actorName } from '@/lib/core/format/actor-name';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { diffLines } from '@/lib/runs/diff';
import { useConfig } from './config-provider';
import { DocumentDiffs } from './document-diffs';
import { useRevision, useRevisions } from './history';
import { cellClass } from './parameter-input';

function differences(from: RevisionView, to: RevisionView): DocumentDiff[] {
  const textIn = (revision: RevisionView, key: string) =>
    revision.documents.find((d) => d.key === key)?.text ?? '';
  const keys = [...new Set([...from.documents, ...to.documents].map((d) => d.key))];
  return keys
    .filter((key) => textIn(from, key) !== textIn(to, key))
    .map((key) => ({ key, places: [], lines: diffLines(textIn(from, key), textIn(to, key)) }));
}

/** The diff between any two revisions. */
export function ComparePage({ from, to }: { from: number; to: number }) {
  const t = useT();
  const when = useWhen();
  const router = useRouter();
  const { clusterId } = useConfig();
  const all = useRevisions(clusterId);
  const a = useRevision(clusterId, from);
  const b = useRevision(clusterId, to);
  const error = a.error ?? b.error;
  const go = (left: number, right: number) =>
    router.replace(`/clusters/${clusterId}/config/revisions/compare?from=${left}&to=${right}`);
  const revisions = all.data?.revisions ?? [];
  const choice = (label: Text, value: number, onPick: (number: number) => void) => (
    <select
      aria-label={t(label)}
      className={cellClass}
      value={value}
      onChange={(event) => onPick(Number(event.target.value))}
    >
      {revisions.some((r) => r.number === value) ? null : <option value={value}>{value}</option>}
      {revisions.map((r) => (
        <option key={r.number} value={r.number}>
          {r.number} · {t(actorName(r.author))} · {when.time(r.createdAt)}
        </option>
      ))}
    </select>
  );
  return (
    <Panel
      title={
        <span className="flex flex-wrap items-center gap-2">
          {t({ en: 'From', zh: '从' })}
          {choice({ en: 'From revision', zh: '起始修订' }, from, (n) => go(n, to))}
          {t({ en: 'to', zh: '到' })}
          {choice({ en: 'To revision', zh: '目标修订' }, to, (n) => go(from, n))}
        </span>
      }
    >
      {error ? <ErrorNotice error={shownError(error)} /> : null}
      {a.data && b.data ? (
        <DocumentDiffs short diffs={differences(a.data, b.data)} />
      ) : error ? null : (
        <div className="p-4">
          <Spinner label={t({ en: 'Loading…', zh: '正在读取…' })} />
        </div>
      )}
    </Panel>
  );
}
