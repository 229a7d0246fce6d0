'use client';

import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import type { NodesRestore } from '@/lib/core/topology/change-nodes-restore';

interface Props {
  revision: number;
  nodeChange: NodeChange;
  left: NodesRestore['left'];
}

/** Shows which parts of the revision are restored and which are not. */
export function RestoredParts({ revision, nodeChange, left }: Props) {
  const t = useT();
  const added = nodeChange.add.map(({ alias }) => alias);
  return (
    <Panel title={t({ en: `Revert the nodes to revision ${revision}`, zh: `恢复修订 ${revision} 的节点` })}>
      <dl className="grid grid-cols-[10rem_minmax(0,1fr)] gap-y-1 p-4">
        <dt className="text-muted">{t({ en: 'Nodes to add back', zh: '重新添加' })}</dt>
        <dd className="break-words font-mono text-sm">{added.join(', ') || '–'}</dd>
        <dt className="text-muted">{t({ en: 'Removed', zh: '移除' })}</dt>
        <dd className="break-words font-mono text-sm">{nodeChange.remove.join(', ') || '–'}</dd>
        <dt className="text-muted">{t({ en: 'Not reverted', zh: '不恢复' })}</dt>
        <dd>
          {left.length === 0
            ? t({
                en: 'All other settings already match the configuration revision you are reverting to.',
                zh: '无：其余配置与该修订一致',
              })
            : null}
          <ul>
            {left.map(({ key, names }) => (
              <li key={key} className="break-words">
                <span className="font-mono text-sm">{key}</span>{' '}
                <span className="text-muted">{names.join(', ')}</span>
              </li>
            ))}
          </ul>
        </dd>
      </dl>
      {left.length > 0 ? (
        <p className="px-4 pb-4">
          {t({
            en: `This change reverts only the list of nodes. The settings under “Not reverted” keep their current values. To revert those settings too, wait for this change to finish, then revert to revision ${revision} again.`,
            zh: `本次变更只恢复节点列表，“不恢复”下的配置项保持不变。如需一并恢复，请在本次变更完成后再次恢复修订 ${revision}。`,
          })}
        </p>
      ) : null}
    </Panel>
  );
}
