'use client';

import { DiffView } from '@/components/ui/diff-view';
import { useHostLabel } from '@/components/ui/host-names';
import { useShortList } from '@/components/ui/short-list';
import { mergeSameDiffs } from '@/lib/cluster/revisions/same-diffs';
import type { DocumentDiff } from '@/lib/cluster/revisions/types';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  diffs: DocumentDiff[];
  /** Starts with the first files and lines. */
  short?: boolean;
}

/** A change's diffs, each once, with the config files that get it and where they are written. */
export function DocumentDiffs({ diffs, short }: Props) {
  const t = useT();
  const labelOf = useHostLabel();
  const { shown, footer } = useShortList(mergeSameDiffs(diffs), { size: short ? 3 : diffs.length });
  if (diffs.length === 0)
    return <p className="p-3 text-muted">{t({ en: 'No config file changes.', zh: '配置文件没有变化。' })}</p>;
  return (
    <>
      <ul className="divide-y divide-line">
        {shown.map(({ keys, places, lines }) => (
          <li key={keys[0]}>
            <div className="px-4 pt-2 font-mono">
              <p className="font-medium text-sm">{keys.join(', ')}</p>
              {[
                ...groupBy(places, ({ group, path }) =>
                  group ? t({ en: 'Raft group', zh: 'Raft 组' }) : path,
                ),
              ].map(([path, own]) => (
                <p key={path ?? ''} className="wrap-anywhere text-xs text-muted">
                  {[own.flatMap(({ host, group }) => (host && !group ? labelOf(host) : [])).join(', '), path]
                    .filter(Boolean)
                    .join(':')}
                </p>
              ))}
            </div>
            <div className="px-2">
              <DiffView
                short={short}
                lines={lines}
                label={t({ en: `Differences of ${keys.join(', ')}`, zh: `${keys.join('、')} 的差异` })}
              />
            </div>
          </li>
        ))}
      </ul>
      {footer}
    </>
  );
}
