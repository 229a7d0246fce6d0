'use client';

import { Button } from '@/components/ui/button';
import { FindingList } from '@/components/ui/finding-list';
import { Panel } from '@/components/ui/panel';
import type { Finding } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import type { NodeChange } from '@/lib/core/topology/change-nodes';

interface Props {
  nodeChange: NodeChange;
  findings: Finding[];
  onDiscard: () => void;
  onReview: () => void;
}

/** The pending change and the findings against it. */
export function ChangePanel({ nodeChange, findings, onDiscard, onReview }: Props) {
  const t = useT();
  const moves = nodeChange.add.filter(({ alias }) => nodeChange.remove.includes(alias)).length;
  const added = nodeChange.add.length - moves;
  const removed = nodeChange.remove.length - moves;
  const verb = nodeChange.addresses
    ? { en: 'with a new port or address', zh: '修改端口或地址' }
    : { en: 'to move', zh: '迁移' };
  return (
    <Panel
      // Stays visible even at the end of a long table.
      className={findings.length === 0 ? 'sticky top-0 z-20' : undefined}
      title={t({
        en: `Nodes in this change: ${[moves > 0 && `${moves} ${verb.en}`, added > 0 && `${added} to add`, removed > 0 && `${removed} to remove`].filter(Boolean).join(', ')}`,
        zh: `本次变更：${[moves > 0 && `${verb.zh} ${moves} 个`, added > 0 && `添加 ${added} 个`, removed > 0 && `移除 ${removed} 个`].filter(Boolean).join('，')}`,
      })}
      actions={
        <>
          <Button small onClick={onDiscard}>
            {t({ en: 'Discard', zh: '放弃' })}
          </Button>
          <Button small kind="primary" onClick={onReview}>
            {t({ en: 'Review…', zh: '预览变更…' })}
          </Button>
        </>
      }
    >
      {findings.length > 0 ? (
        <FindingList findings={findings} />
      ) : (
        <p className="px-4 py-2 text-muted">
          {t({
            en: 'No problems so far. When you review the change, Deck also checks the cluster and the hosts.',
            zh: '目前未发现问题；预览时会检查集群和主机。',
          })}
        </p>
      )}
    </Panel>
  );
}
