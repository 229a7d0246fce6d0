'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { Dialog } from '@/components/ui/dialog';
import { TextAreaField } from '@/components/ui/field';
import { FindingList } from '@/components/ui/finding-list';
import { Panel } from '@/components/ui/panel';
import type { AdoptReview } from '@/lib/cluster/revisions/types';
import { useT } from '@/lib/core/i18n/client';
import { DocumentDiffs } from './document-diffs';
import { RestartList } from './restart-list';

interface Props {
  clusterId: string;
  documentKey: string;
  review: AdoptReview;
  onClose: () => void;
}

/** Reviews drift before it is adopted as a revision: differences, findings, restarts and a note. */
export function AdoptDialog({ clusterId, documentKey: key, review, onClose }: Props) {
  const t = useT();
  const { diffs, findings, restart, shown } = review;
  const form = useRequestForm('adoptDrift', {
    values: { clusterId, keys: [key], note: '', shown },
    success: { en: 'Adopted as a new revision.', zh: '已采纳为新修订。' },
    done: onClose,
  });
  return (
    <Dialog open wide onClose={onClose} title={t({ en: `Adopt ${key}`, zh: `采纳 ${key}` })}>
      <ActionForm
        form={form}
        verb={{ en: 'Adopt', zh: '采纳' }}
        onClose={onClose}
        className="flex flex-col gap-4"
      >
        <p>
          {t({
            en: 'Deck saves the cluster’s current configuration as a new revision in its history. Nothing is written to the cluster.',
            zh: '集群现有内容将作为新修订保存，不会向集群写入任何内容。',
          })}
        </p>
        <Panel title={t({ en: 'Changes from Deck’s copy', zh: '从已保存内容到现有内容' })}>
          <DocumentDiffs diffs={diffs} />
        </Panel>
        {findings.length > 0 ? (
          <Panel title={t({ en: 'Findings', zh: '检查结果' })}>
            <FindingList findings={findings} />
          </Panel>
        ) : null}
        <Panel title={t({ en: 'When it takes effect', zh: '生效方式' })}>
          <div className="flex flex-col gap-3 p-4">
            {restart.length === 0 ? (
              <p>{t({ en: 'No node has to be restarted.', zh: '无需重启节点。' })}</p>
            ) : (
              <>
                <p>
                  {t({
                    en: 'Deck cannot tell whether these nodes have loaded this configuration, so it marks them as needing a restart:',
                    zh: '无法确定以下节点是否已读取该内容，重启前将带有“需重启”标记：',
                  })}
                </p>
                <RestartList nodes={restart} />
              </>
            )}
          </div>
        </Panel>
        <TextAreaField
          {...form.field('note')}
          label={{ en: 'Note', zh: '备注' }}
          help={{
            en: 'Enter who changed the configuration and why, if you know. This note is saved in the change history.',
            zh: '修改人及原因（如已知），将随修订记录保存。',
          }}
          rows={2}
        />
      </ActionForm>
    </Dialog>
  );
}
