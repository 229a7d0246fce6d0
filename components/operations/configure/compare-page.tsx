'use client';

import { useRouter } from 'next/navigation';
import { useRequest } from '@/components/form/use-request';
import { Panel } from '@/components/ui/panel';
import { useWhen } from '@/components/ui/time';
import type { DocumentDiff, RevisionView } from '@/lib/cluster/revisions/types';
import { actorName } from '@/lib/core/format/actor-name';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { diffLines } from '@/lib/runs/diff';
import { useConfig } from './config-provider';
import { DocumentDiffs } from './document-diffs';
import { cellClass } from './parameter-input';
import { Pending } from './pending';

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
  const all = useRequest('getConfigHistory', { clusterId });
  const a = useRequest('getRevision', { clusterId, number: from });
  const b = useRequest('getRevision', { clusterId, number: to });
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
      {a.data && b.data ? (
        <DocumentDiffs short diffs={differences(a.data, b.data)} />
      ) : (
        <div className="p-4">
          <Pending error={a.error ?? b.error} />
        </div>
      )}
    </Panel>
  );
}
