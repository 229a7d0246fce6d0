'use client';

import { useState } from 'react';
import { useFields } from '@/components/form/use-fields';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Button } from '@/components/ui/button';
import { CheckboxField, FieldGroup } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { InputOf } from '@/lib/registry/kinds';

type Mode = InputOf<'backup'>['mode'];

const modes: { mode: Mode; text: Text; help: Text }[] = [
  {
    mode: 'running',
    text: { en: 'While the cluster runs', zh: '集群运行时备份' },
    help: {
      en: 'The cluster stays available, but Deck backs up the nodes at slightly different times. Data can safely be appended to a file while Deck is copying it. If the file changes in any other way, Deck copies it again. If the file keeps changing, the backup fails.',
      zh: '备份期间集群保持可用，但各节点文件的复制时刻略有不同。文件在复制期间发生变化时，Deck 会重新复制（仅在末尾追加数据的除外）；若文件持续变化，备份将失败。',
    },
  },
  {
    mode: 'stop',
    text: { en: 'Stop the cluster for the backup, then start it again', zh: '停止集群，备份后重新启动' },
    help: {
      en: 'The backup captures all nodes at the same point in time. The cluster is unavailable during the backup.',
      zh: '所有节点的备份对应同一时刻。备份期间集群不可用。',
    },
  },
  {
    mode: 'stopped',
    text: { en: 'The cluster is already stopped', zh: '集群已停止' },
    help: {
      en: 'Every node must already be stopped, or the backup fails. The backup captures all nodes at the same point in time. The cluster stays stopped afterwards.',
      zh: '所有节点的备份对应同一时刻。若有节点正在运行，备份将失败。备份后集群仍保持停止。',
    },
  },
];

const serverModes: typeof modes = [
  {
    mode: 'running',
    text: { en: 'While the server runs', zh: '节点运行时备份' },
    help: {
      en: 'The server stays available, but Deck copies its files at slightly different times. If a file keeps changing other than by appends, the backup fails.',
      zh: '备份期间节点保持可用，但各文件的复制时刻略有不同。若文件持续发生追加以外的变化，备份将失败。',
    },
  },
  {
    mode: 'stop',
    text: { en: 'Stop the server for the backup, then start it again', zh: '停止节点，备份后重新启动' },
    help: {
      en: 'The backup captures one point in time. The server is unavailable during the backup.',
      zh: '所有文件对应同一时刻。备份期间节点不可用。',
    },
  },
  {
    mode: 'stopped',
    text: { en: 'The server is already stopped', zh: '节点已停止' },
    help: {
      en: 'The backup fails if the server is running. The server stays stopped afterwards.',
      zh: '若节点正在运行，备份将失败。备份后节点仍保持停止。',
    },
  },
];

function TakeDialog({ clusterId, onClose }: { clusterId: string; onClose: () => void }) {
  const t = useT();
  const offered = useCapabilities().controllers ? modes : serverModes;
  // No value can be wrong.
  const form = useFields({ mode: 'running' as Mode, programs: false });
  return (
    <OperationDialog
      kind="backup"
      input={{ clusterId, ...form.values, note: '' }}
      title={t({ en: 'Take a backup', zh: '创建备份' })}
      verb={{ en: 'Take the backup', zh: '开始备份' }}
      onClose={onClose}
      fields={form}
      form={
        <>
          <p className="text-muted">
            {t({
              en: 'A backup contains metadata and configuration, not table data.',
              zh: '包含元数据和配置，不包含表中的数据。',
            })}
          </p>
          <FieldGroup
            {...form.group('mode')}
            label={{ en: 'Method', zh: '方式' }}
            className="flex flex-col gap-2"
          >
            {offered.map((each) => (
              <label key={each.mode} className="flex items-start gap-2">
                <input
                  type="radio"
                  name="mode"
                  className="mt-1"
                  checked={form.values.mode === each.mode}
                  onChange={() => form.set({ mode: each.mode })}
                />
                <span>
                  {t(each.text)}
                  <span className="block text-sm text-muted">{t(each.help)}</span>
                </span>
              </label>
            ))}
          </FieldGroup>
          <CheckboxField
            {...form.box('programs')}
            small
            label={{ en: 'Include binaries', zh: '除元数据和配置外，也备份程序' }}
          />
        </>
      }
    />
  );
}

/** The button that takes a backup, and its dialog. */
export function TakeBackup({ clusterId }: { clusterId: string }) {
  const t = useT();
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button kind="primary" small onClick={() => setOpen(true)}>
        {t({ en: 'Take a backup…', zh: '创建备份…' })}
      </Button>
      {open ? <TakeDialog clusterId={clusterId} onClose={() => setOpen(false)} /> : null}
    </>
  );
}
