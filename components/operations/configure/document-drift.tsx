'use client';

import { useState } from 'react';
import { useBegin } from '@/components/operations/review/use-begin';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import type { AdoptReview, DriftItem } from '@/lib/cluster/revisions/types';
import { useT } from '@/lib/core/i18n/client';
import { AdoptDialog } from './adopt-dialog';
import { useConfig } from './config-provider';
import { DriftTable } from './drift-table';
import { ReviewButton } from './review-button';

const SETTINGS_ON_DISK = {
  en: 'DolphinDB uses the Raft group’s values. Adopt saves the edit through the leader, after a review.',
  zh: 'DolphinDB 以 Raft 组中的值为准。点击“采纳”，预览后即可通过 leader 保存该修改。',
};
const LIST_ON_DISK = {
  en: 'DolphinDB uses the Raft group’s list. Restore the file, then change the nodes in Maintenance → Scaling.',
  zh: 'DolphinDB 以 Raft 组中的列表为准。请还原该文件，再在“运维 → 扩缩容”中变更节点。',
};

/** One config file whose copies differ, with the actions that resolve the drift. */
export function DocumentDrift({ documentKey: key, items }: { documentKey: string; items: DriftItem[] }) {
  const t = useT();
  const { clusterId, mayEdit, putUp } = useConfig();
  const [adopting, setAdopting] = useState<AdoptReview>();
  const adopt = async (review: AdoptReview) => (review.input ? putUp(review.input) : setAdopting(review));
  const isOnDisk = items.some(({ files }) => files.some(({ notInEffect }) => notInEffect));
  return (
    <Panel
      title={<span className="font-mono text-sm">{key}</span>}
      actions={
        mayEdit ? (
          <>
            <ReviewButton
              name="reviewDriftAdoption"
              input={{ clusterId, keys: [key] }}
              done={adopt}
              keepsEdits={!isOnDisk}
              title={t({ en: `Adopt ${key}`, zh: `采纳 ${key}` })}
              hint={
                !isOnDisk && {
                  en: "Replace Deck's copy with the cluster's config file. The cluster does not change.",
                  zh: '用集群当前的配置文件替换 Deck 保存的配置，集群不受影响。',
                }
              }
            >
              {t({ en: 'Adopt', zh: '采纳' })}
            </ReviewButton>
            <RestoreButton documentKey={key} />
          </>
        ) : undefined
      }
    >
      {isOnDisk ? (
        <div className="px-4 pt-3">
          <Notice
            kind="warning"
            title={t({ en: 'An edit on disk is not in effect', zh: '磁盘上的修改并未生效' })}
          >
            {t(key === 'cluster.nodes' ? LIST_ON_DISK : SETTINGS_ON_DISK)}
          </Notice>
        </div>
      ) : null}
      <DriftTable items={items} />
      {adopting ? (
        <AdoptDialog
          clusterId={clusterId}
          documentKey={key}
          review={adopting}
          onClose={() => setAdopting(undefined)}
        />
      ) : null}
    </Panel>
  );
}

function RestoreButton({ documentKey: key }: { documentKey: string }) {
  const t = useT();
  const { clusterId, putUp } = useConfig();
  const restoring = useBegin();
  return (
    <>
      <ReviewButton
        name="reviewDriftRestore"
        input={{ clusterId, keys: [key] }}
        // When only the hosts' copies are outdated, there is no edit to review.
        done={async (back) => (back.copies ? restoring.begin('configure', back) : putUp(back))}
        title={t({ en: `Restore ${key}`, zh: `还原 ${key}` })}
        hint={{
          en: "Overwrite the cluster's config file with Deck's copy.",
          zh: '用 Deck 保存的配置覆盖集群的配置文件。',
        }}
      >
        {t({ en: 'Restore', zh: '还原' })}
      </ReviewButton>
      <ErrorNotice error={restoring.error} />
      {restoring.dialog}
    </>
  );
}
