'use client';

import { type ReactNode, useEffect, useState } from 'react';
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

const PAUSE_MS = 700;

/** Returns a field and its path. A review inspects the host, so the path is empty while the user types. */
function usePathField(initial = ''): [field: ReactNode, path: string] {
  const t = useT();
  const [typed, setTyped] = useState(initial);
  const [settled, setSettled] = useState(initial);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(typed), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const field = (
    <TextField
      field="path"
      mono
      label={t({ en: 'New directory', zh: '新目录' })}
      help={t({
        en: 'A new or empty directory on the node’s host. Mount its disk first, and add the disk to /etc/fstab.',
        zh: '节点所在主机上的新目录或空目录。请先挂载磁盘，并将其写入 /etc/fstab。',
      })}
      maxLength={1000}
      value={typed}
      onChange={({ target }) => setTyped(target.value)}
    />
  );
  return [field, typed === settled ? typed.trim() : ''];
}

export function AddVolumeDialog({ clusterId, alias, onClose }: OnNode) {
  const t = useT();
  const [field, path] = usePathField();
  return (
    <OperationDialog
      kind="add-volume"
      input={path ? { clusterId, alias, path } : undefined}
      title={t({ en: `Add a volume to ${alias}`, zh: `为 ${alias} 添加数据卷` })}
      verb={{ en: 'Add the volume', zh: '添加数据卷' }}
      form={field}
      onClose={onClose}
    />
  );
}

export function BalanceDialog({ clusterId, alias, onClose }: OnNode) {
  const t = useT();
  const [days, setDays] = useState('');
  return (
    <OperationDialog
      kind="balance-volumes"
      input={{ clusterId, alias, ...(days && { olderThanDays: Number(days) }) }}
      title={t({ en: `Even out the volumes of ${alias}`, zh: `均衡 ${alias} 的数据卷` })}
      verb={{ en: 'Even out', zh: '均衡' }}
      form={
        <SelectField
          label={t({ en: 'Chunks that may move', zh: '可迁移的 chunk' })}
          value={days}
          onChange={({ target }) => setDays(target.value)}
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

export function MoveDirectoryDialog({
  clusterId,
  alias,
  parameter,
  from,
  to: initial,
  ...events
}: MoveProps) {
  const t = useT();
  const [field, to] = usePathField(initial);
  // A new key reviews the move again.
  const [installs, setInstalls] = useState(0);
  const [pauses, setPauses] = useState(false);
  return (
    <OperationDialog
      key={installs}
      kind="move-directory"
      input={
        to
          ? {
              clusterId,
              alias,
              parameter: parameter as Movable,
              from,
              to,
              ...(pauses && { pauseBeforeSwitch: true }),
            }
          : undefined
      }
      title={t({ en: `Move a directory of ${alias}`, zh: `迁移 ${alias} 的目录` })}
      verb={{ en: 'Move', zh: '迁移' }}
      form={
        <>
          <p className="wrap-anywhere font-mono text-sm">
            {parameter}: {from}
          </p>
          {field}
          <CheckboxField checked={pauses} onChange={setPauses}>
            {t({ en: 'Copy now, switch when I say', zh: '先复制，由我决定何时切换' })}
          </CheckboxField>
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
