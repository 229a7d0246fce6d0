'use client';

import { useState } from 'react';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Button } from '@/components/ui/button';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { type ListedPath, reasonWords, totalOf } from '@/lib/operations/destroy/listed';
import { type DestroyKind, destroyWords } from './words';

const headings: Record<DestroyKind, Text> = {
  destroy: { en: 'Set aside', zh: '将移开' },
  'destroy-finalize': { en: 'To delete', zh: '将删除' },
  'destroy-revert': { en: 'To put back', zh: '将放回' },
};

function Paths({ title, paths }: { title: Text; paths: ListedPath[] }) {
  const t = useT();
  if (paths.length === 0) return null;
  return (
    <section aria-label={t(title)}>
      <h3 className="flex justify-between font-semibold">
        <span>{t(title)}</span>
        <span className="tabular-nums">{totalOf(paths)}</span>
      </h3>
      <ul className="text-sm">
        {paths.map(({ host, path, bytes, stays }) => (
          <li key={`${host}:${path}`} className="flex gap-3">
            <span className="min-w-0 flex-1 break-all font-mono">{`${host}:${path}`}</span>
            {stays ? <span className="text-muted">{t(reasonWords[stays])}</span> : null}
            <span className="whitespace-nowrap tabular-nums">{formatBytes(bytes)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface Props {
  clusterId: string;
  kind: DestroyKind;
  onClose: () => void;
}

export default function DestroyDialog({ clusterId, kind, onClose }: Props) {
  const t = useT();
  const [skipHosts, setSkipHosts] = useState<string[]>([]);
  return (
    <OperationDialog
      kind={kind}
      input={{ clusterId, skipHosts }}
      title={t(destroyWords[kind])}
      verb={destroyWords[kind]}
      danger={kind !== 'destroy-revert'}
      shownRules={['DESTROY-CONFIRM', 'DESTROY-DELETE']}
      onClose={onClose}
    >
      {({ paths, unreachable }) =>
        unreachable.length > 0 ? (
          <Button className="self-start" onClick={() => setSkipHosts([...skipHosts, ...unreachable])}>
            {t({ en: 'Skip these hosts', zh: '跳过这些主机' })}
          </Button>
        ) : (
          <>
            <Paths title={headings[kind]} paths={paths.filter(({ stays }) => !stays)} />
            <Paths
              title={{ en: 'Stays in place', zh: '原地保留' }}
              paths={paths.filter(({ stays }) => stays)}
            />
          </>
        )
      }
    </OperationDialog>
  );
}
