'use client';

import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { FindingList } from '@/components/ui/finding-list';
import { useT } from '@/lib/core/i18n/client';
import { changeMethod, withLedNodes } from '@/lib/core/topology/change-nodes';
import { changeFindings, forbidsPart } from '@/lib/core/topology/change-nodes-findings';
import { consequencesOf } from '@/lib/operations/scaling/consequences';
import type { NodeChangeProps } from './node-change-dialog';

type Props = NodeChangeProps & { selected: string[] };

/** Explains the effect of removing the selected nodes before the removal is added to the pending change. */
export default function RemoveDialog({ view, nodeChange, selected, onClose, onChange }: Props) {
  const t = useT();
  const aliases = withLedNodes(view.spec, selected);
  const led = aliases.filter((alias) => !selected.includes(alias));
  const requested = { ...nodeChange, remove: [...new Set([...nodeChange.remove, ...aliases])] };
  const alone = { hosts: [], add: [], remove: aliases };
  const { reasons } = changeMethod(view.spec, alone);
  const findings = changeFindings(view.spec, requested, { remedies: view.remedies });
  const blocking = forbidsPart(findings);
  const messages = [...reasons, ...consequencesOf(view.spec, alone)];
  return (
    <Dialog open wide onClose={onClose} title={t({ en: 'Remove nodes', zh: '移除节点' })}>
      <div className="flex flex-col gap-4">
        <p>
          <span className="font-mono text-sm">{aliases.join(', ')}</span>
        </p>
        {led.length > 0 ? (
          <p>
            {t({
              en: `Removing an agent also removes the nodes that it starts: ${led.join(', ')}.`,
              zh: `移除代理节点时，由其启动的节点也一并移除：${led.join('、')}。`,
            })}
          </p>
        ) : null}
        <ul className="list-disc pl-5">
          {messages.map((text) => (
            <li key={text.en}>{t(text)}</li>
          ))}
        </ul>
        <FindingList findings={findings} />
        <DialogFooter onClose={onClose}>
          <Button
            kind="primary"
            blocked={blocking && t({ en: 'Fix the errors above first.', zh: '请先修正上述错误。' })}
            onClick={() => onChange(requested)}
          >
            {t({ en: 'Add to pending changes', zh: '加入变更' })}
          </Button>
        </DialogFooter>
      </div>
    </Dialog>
  );
}
