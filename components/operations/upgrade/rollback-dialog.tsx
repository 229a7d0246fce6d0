'use client';

import { useFields } from '@/components/form/use-fields';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { CheckboxField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { UpgradeView } from '@/lib/operations/upgrade/view';

const metadataKept = {
  en: 'Deck restores the binaries and the controllers’ and agents’ config files from this upgrade’s backup. Nodes Config stays as it is. The current files are moved aside on the hosts, not deleted. The old version is guaranteed to read the current metadata only if DolphinDB’s release notes rate the upgrade as “compatibility level 5”.',
  zh: '程序以及控制节点、代理节点的配置文件将从本次升级的备份恢复，“节点配置”保持不变。现有文件会移到主机上的其他目录，不会删除。只有 DolphinDB 发布说明中的兼容性等级为 5 时，才能保证旧版本可以读取当前元数据。',
};
const metadataPutBack = {
  en: 'Deck restores the binaries, metadata and configuration from this upgrade’s backup. The current files are moved aside on the hosts, not deleted. Deck lists the changes that you would lose, but cannot see those to function views or to a table’s columns.',
  zh: '程序、元数据和配置将从本次升级的备份恢复。现有文件会移到主机上的其他目录，不会删除。Deck 会列出将要丢失的修改，但无法发现函数视图和表结构的变更。',
};

interface Props {
  which: { clusterId: string; upgradeId: string };
  upgrade: UpgradeView;
  onClose: () => void;
}

/**
 * Shows what a rollback would do and what would be lost. The rollback of a rolling upgrade can keep the current
 * metadata. Mount it to open it.
 */
export function RollbackDialog({ which, upgrade, onClose }: Props) {
  const t = useT();
  // No value can be wrong.
  const form = useFields({ keepMetadata: true });
  const { keepMetadata } = form.values;
  const hasChoice = upgrade.rolling && upgrade.replaced;
  return (
    <OperationDialog
      kind="upgrade-rollback"
      input={{ ...which, keepMetadata }}
      title={t({ en: `Roll back to ${upgrade.from}`, zh: `回退到 ${upgrade.from}` })}
      verb={{ en: 'Roll back', zh: '回退' }}
      onClose={onClose}
      details={() => <p>{t(hasChoice && keepMetadata ? metadataKept : metadataPutBack)}</p>}
      fields={form}
      form={
        hasChoice && (
          <CheckboxField {...form.box('keepMetadata')}>
            <span>
              {t({ en: 'Keep the current metadata. ', zh: '保留当前元数据。' })}
              <span className="text-muted">
                {t({
                  en: 'Clear this only if the old version has failed to start with it.',
                  zh: '仅当旧版本因此无法启动时才取消勾选。',
                })}
              </span>
            </span>
          </CheckboxField>
        )
      }
    />
  );
}
