'use client';

import { useState } from 'react';
import { useFields } from '@/components/form/use-fields';
import { useSettled } from '@/components/form/use-settled';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { CheckboxField, SelectField, TextField } from '@/components/ui/field';
import type { Movable } from '@/lib/cluster/storage/named-directories';
import { useT } from '@/lib/core/i18n/client';
import { InstallRsync } from './install-rsync';

export interface OnNode {
  clusterId: string;
  alias: string;
  onClose: () => void;
}

const directory = {
  mono: true,
  label: { en: 'New directory', zh: '新目录' },
  help: {
    en: 'A new or empty directory on the node’s host. Mount its disk first, and add the disk to /etc/fstab.',
    zh: '节点所在主机上的新目录或空目录。请先挂载磁盘，并将其写入 /etc/fstab。',
  },
};

export function AddVolumeDialog({ clusterId, alias, onClose }: OnNode) {
  const t = useT();
  const form = useFields({ path: '' });
  const path = useSettled(form.values.path);
  return (
    <OperationDialog
      kind="add-volume"
      input={path ? { clusterId, alias, path } : undefined}
      title={t({ en: `Add a volume to ${alias}`, zh: `为 ${alias} 添加数据卷` })}
      verb={{ en: 'Add the volume', zh: '添加数据卷' }}
      fields={form}
      form={<TextField {...form.field('path')} {...directory} />}
      onClose={onClose}
    />
  );
}

export function BalanceDialog({ clusterId, alias, onClose }: OnNode) {
  const t = useT();
  const form = useFields({ days: '' });
  const { days } = form.values;
  return (
    <OperationDialog
      kind="balance-volumes"
      input={{ clusterId, alias, ...(days && { olderThanDays: Number(days) }) }}
      title={t({ en: `Even out the volumes of ${alias}`, zh: `均衡 ${alias} 的数据卷` })}
      verb={{ en: 'Even out', zh: '均衡' }}
      fields={form}
      form={
        <SelectField
          {...form.field('days', 'olderThanDays')}
          label={{ en: 'Chunks that may move', zh: '可迁移的 chunk' }}
        >
          <option value="">
            {t({
              en: 'The server’s default (newer versions: not written for 7 days)',
              zh: '服务器默认（较新版本：7 天内未写入）',
            })}
          </option>
          <option value="1">{t({ en: 'Not written for a day', zh: '1 天内未写入' })}</option>
          <option value="0">{t({ en: 'All', zh: '全部' })}</option>
        </SelectField>
      }
      onClose={onClose}
    />
  );
}

interface MoveProps extends OnNode {
  parameter: string;
  from: string;
  to?: string;
  onBegun?: () => void;
}

export function MoveDirectoryDialog(props: MoveProps) {
  const { clusterId, alias, parameter, from, to: initial, ...events } = props;
  const t = useT();
  const form = useFields({ to: initial ?? '', pauses: false });
  const to = useSettled(form.values.to);
  const pause = form.values.pauses && { pauseBeforeSwitch: true };
  // A new key reviews the move again.
  const [installs, setInstalls] = useState(0);
  return (
    <OperationDialog
      key={installs}
      kind="move-directory"
      input={to ? { clusterId, alias, parameter: parameter as Movable, from, to, ...pause } : undefined}
      title={t({ en: `Move a directory of ${alias}`, zh: `迁移 ${alias} 的目录` })}
      verb={{ en: 'Move', zh: '迁移' }}
      fields={form}
      form={
        <>
          <p className="wrap-anywhere font-mono text-sm">
            {parameter}: {from}
          </p>
          <TextField {...form.field('to')} {...directory} />
          <CheckboxField
            {...form.box('pauses')}
            label={{ en: 'Copy now, switch when I say', zh: '先复制，由我决定何时切换' }}
          />
        </>
      }
      {...events}
    >
      {(shown) =>
        shown?.withoutRsync ? (
          <InstallRsync hostId={shown.withoutRsync} onInstalled={() => setInstalls(installs + 1)} />
        ) : null
      }
    </OperationDialog>
  );
}
