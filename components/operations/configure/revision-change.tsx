'use client';

import type { ReactNode } from 'react';
import type { ListedRevision, RevisionEdit } from '@/lib/cluster/revisions/types';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { kindText } from './revision-words';

const SHOWN = 2;

function valuesOf({ before, after }: RevisionEdit): Text {
  if (before === undefined) return { en: `added: ${after}`, zh: `新增：${after}` };
  if (after === undefined) return { en: `removed, was ${before}`, zh: `已移除，原为 ${before}` };
  // Two masked secrets look the same.
  if (before === after) return { en: 'changed', zh: '已修改' };
  return { en: `${before} → ${after}`, zh: `${before} → ${after}` };
}

function Edit({ edit }: { edit: RevisionEdit }): ReactNode {
  const t = useT();
  const { name, where } = edit;
  return (
    <span className="wrap-anywhere line-clamp-2 font-mono text-sm">
      <span className="font-semibold">{name}</span> {t(valuesOf(edit))}
      {where ? <span className="font-sans text-xs text-muted"> · {where}</span> : null}
    </span>
  );
}

/** What a revision changed, as in “maxMemSize 7 → 8”, above its kind and note. */
export function RevisionChange({ revision }: { revision: ListedRevision }): ReactNode {
  const t = useT();
  const { edits, editCount, kind, revertOf, keys, note } = revision;
  const more = editCount - SHOWN;
  const remark = [
    more > 0 && t({ en: `and ${more} more`, zh: `另有 ${more} 项` }),
    kind !== 'change' && t(kindText(kind, revertOf)),
    editCount === 0 && keys.join(', '),
    note,
  ]
    .filter(Boolean)
    .join(' · ');
  return (
    <div className="min-w-0">
      {edits.slice(0, SHOWN).map((edit) => (
        <Edit key={JSON.stringify(edit)} edit={edit} />
      ))}
      <span className="wrap-anywhere line-clamp-1 text-sm text-muted" title={remark}>
        {remark}
      </span>
    </div>
  );
}
