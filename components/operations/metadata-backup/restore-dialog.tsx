'use client';

import { useFields } from '@/components/form/use-fields';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { FieldGroup } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { InputOf } from '@/lib/registry/kinds';

type Part = InputOf<'restore'>['what'][number];

const parts: { part: Part; text: Text; help: Text }[] = [
  {
    part: 'metadata',
    text: { en: 'Metadata', zh: '元数据' },
    help: {
      en: 'Deck restores the definitions of databases, tables, accounts, permissions and jobs. In a high-availability cluster, Deck also restores cluster.cfg and cluster.nodes, which are part of the metadata.',
      zh: '将数据库、表、账户、权限和作业的定义恢复到备份时的状态。高可用集群的 cluster.cfg 和 cluster.nodes 属于元数据，也会一并恢复。',
    },
  },
  {
    part: 'configuration',
    text: { en: 'Configuration files', zh: '配置文件' },
    help: {
      en: 'Deck restores the config files on every host from the backup.',
      zh: '所有主机上的配置文件恢复到备份时的状态。',
    },
  },
];

const serverHelp: Record<Part, Text> = {
  metadata: {
    en: 'Deck restores the definitions of databases, tables, accounts, permissions and jobs.',
    zh: '将数据库、表、账户、权限和作业的定义恢复到备份时的状态。',
  },
  configuration: {
    en: 'Deck restores dolphindb.cfg and the start-up scripts that are in the backup.',
    zh: '恢复 dolphindb.cfg 以及备份中的启动脚本。',
  },
};

/** Shows what a restore would do and what would be lost. Mount it to open it. */
export function RestoreDialog(props: { clusterId: string; id: string; onClose: () => void }) {
  const t = useT();
  const { controllers } = useCapabilities();
  const { clusterId, id, onClose } = props;
  // No value can be wrong.
  const form = useFields({ what: ['metadata'] as Part[] });
  const { what } = form.values;
  const toggle = (part: Part) =>
    form.set({
      what: parts.map((each) => each.part).filter((each) => what.includes(each) !== (each === part)),
    });
  return (
    <OperationDialog
      kind="restore"
      input={what.length > 0 ? { clusterId, id, what } : undefined}
      title={t({ en: 'Restore from this backup', zh: '从该备份恢复' })}
      verb={{ en: 'Stop and restore', zh: '停止并恢复' }}
      danger
      onClose={onClose}
      fields={form}
      form={
        <FieldGroup
          {...form.group('what')}
          label={{ en: 'What to restore', zh: '恢复内容' }}
          className="flex flex-col gap-2"
        >
          {parts.map(({ part, text, help }) => (
            <label key={part} className="flex items-start gap-2">
              <input
                type="checkbox"
                className="mt-1"
                checked={what.includes(part)}
                onChange={() => toggle(part)}
              />
              <span>
                {t(text)}
                <span className="block text-sm text-muted">{t(controllers ? help : serverHelp[part])}</span>
              </span>
            </label>
          ))}
        </FieldGroup>
      }
    />
  );
}
