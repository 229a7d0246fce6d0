'use client';

import { useState } from 'react';
import { OperationDialog } from '@/components/operation/operation-dialog';
import { useT } from '@/lib/i18n/client';
import type { UpgradeView } from '@/lib/operations/upgrade/view';

const metadataKept = {
  en: 'Deck restores the binaries and configuration from this upgrade’s backup. The current files are moved aside on the hosts, not deleted.',
  zh: '程序和配置将从本次升级的备份恢复。现有文件会移到主机上的其他目录，不会删除。',
};
const metadataPutBack = {
  en: 'Deck restores the binaries, metadata and configuration from this upgrade’s backup. The current files are moved aside on the hosts, not deleted. You lose any changes made to users, permissions, function views and scheduled jobs since the backup. Deck does not check for such changes.',
  zh: '程序、元数据和配置将从本次升级的备份恢复。现有文件会移到主机上的其他目录，不会删除。元数据还包含用户、权限、函数视图和定时作业：此后对它们的修改也会被撤销，Deck 不检查此类修改。',
};

interface Props {
  which: { clusterId: string; upgradeId: string };
  upgrade: UpgradeView;
  onClose: () => void;
}

/** What a rollback would do and lose; one of an upgrade host by host may leave the metadata as it is. Mount it to open it. */
export function RollbackDialog({ which, upgrade, onClose }: Props) {
  const t = useT();
  const [keepMetadata, setKeepMetadata] = useState(true);
  const hasChoice = upgrade.rolling && upgrade.replaced;
  return (
    <OperationDialog
      kind="upgrade-rollback"
      input={{ ...which, keepMetadata }}
      title={t({ en: `Roll back to ${upgrade.from}`, zh: `回退到 ${upgrade.from}` })}
      verb={{ en: 'Roll back', zh: '回退' }}
      danger
      onClose={onClose}
      form={
        <>
          <p>{t(hasChoice && keepMetadata ? metadataKept : metadataPutBack)}</p>
          {hasChoice ? (
            <label className="flex items-start gap-2">
              <input
                type="checkbox"
                className="mt-1 size-4"
                checked={keepMetadata}
                onChange={(event) => setKeepMetadata(event.target.checked)}
              />
              <span>
                {t({
                  en: 'Keep the current metadata, so that data written during the upgrade is not lost. The old version is guaranteed to read this metadata only if DolphinDB’s release notes list compatibility level 5. If the nodes fail to start, clear this box and roll back again.',
                  zh: '保留当前元数据：升级期间写入的数据不会丢失。要求旧版本能够读取这些元数据，仅兼容性等级 5 有此保证；若无法读取，节点将不能启动，此时可使用备份中的元数据重新回退。',
                })}
              </span>
            </label>
          ) : null}
        </>
      }
    />
  );
}
