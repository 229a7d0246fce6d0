'use client';

import type { ReactNode } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { DateField } from '@/components/form/date-field';
import { NumberField } from '@/components/form/number-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { NewHostButton } from '@/components/inventory/hosts/new-host';
import { Button } from '@/components/ui/button';
import { useCloseDialog } from '@/components/ui/dialog-button';
import { CheckboxField, NamedOptions, Options, SelectField, TextField } from '@/components/ui/field';
import { WordOptions } from '@/components/ui/word-options';
import { kindWords, locatedKinds } from '@/lib/cluster/backup-files/kinds';
import { useT, useZone } from '@/lib/core/i18n/client';
import { savedBackupSettings } from '@/lib/operations/metadata-backup/saved-settings';
import type { BackupSettings } from '@/lib/operations/metadata-backup/schemas';

export interface ScheduleProps {
  clusterId: string;
  value: BackupSettings;
  hosts: { id: string; name: string }[];
  /** Aliases of the nodes that keep metadata. */
  aliases: string[];
}

/** Returns a timestamp's time of day in the user's time zone. */
const clockOf = (iso: string, timeZone: string) =>
  iso && new Date(iso).toLocaleTimeString('en-GB', { timeZone, hour: '2-digit', minute: '2-digit' });

/** Returns the next occurrence of this time of day in the user's time zone. Other text stays as it is. */
function nextAt(clock: string): string {
  const [, hours, minutes] = /^(\d\d):(\d\d)$/.exec(clock) ?? [];
  if (!hours) return clock;
  const at = new Date();
  at.setHours(Number(hours), Number(minutes), 0, 0);
  if (at.getTime() <= Date.now()) at.setDate(at.getDate() + 1);
  return at.toISOString();
}

export function ScheduleForm({ clusterId, value, hosts, aliases }: ScheduleProps): ReactNode {
  const t = useT();
  const zone = useZone();
  const close = useCloseDialog();
  const form = useRequestForm('updateBackupSchedule', {
    values: {
      ...value,
      clock: clockOf(value.startAt, zone),
      copyTo: value.copyTo ?? { hostId: '', dir: '/var/backups/dolphindb' },
      metadataDirs: value.metadataDirs ?? [],
    },
    input: ({ clock, startAt, copyTo, ...rest }) => ({
      ...rest,
      clusterId,
      startAt: clock === clockOf(startAt, zone) ? startAt : nextAt(clock),
      copyTo: copyTo.hostId ? copyTo : null,
    }),
    read: savedBackupSettings(value),
    done: close,
    success: { en: 'Saved.', zh: '已保存。' },
  });
  const { copyTo, metadataDirs: dirs } = form.values;
  return (
    <ActionForm form={form} onClose={close}>
      <CheckboxField
        {...form.box('enabled')}
        small
        label={{
          en: 'Back up metadata and configuration regularly, while the cluster runs',
          zh: '在集群运行时定期备份元数据和配置',
        }}
      />
      <div className="grid gap-4 md:grid-cols-[7rem_9rem_9rem_1fr]">
        <NumberField {...form.field('everyHours')} required label={{ en: 'Every (h)', zh: '间隔（小时）' }} />
        <DateField
          {...form.field('clock', 'startAt')}
          kind="time"
          label={{ en: 'Starting at', zh: '开始时间' }}
          help={{ en: 'In your time zone. Leave empty to start now.', zh: '本地时间。留空则立即开始。' }}
        />
        <NumberField
          {...form.field('keep')}
          required
          label={{ en: 'Backups to keep', zh: '保留份数' }}
          help={{
            en: 'Scheduled backups, plus 4 weekly and 3 monthly ones.',
            zh: '仅限定时备份，另保留 4 份周备份和 3 份月备份。',
          }}
        />
        <TextField
          {...form.field('baseDir')}
          mono
          label={{ en: 'Directory on the hosts', zh: '主机上的目录' }}
          help={{
            en: 'If you leave this field empty, Deck stores backups in the .deck/backups folder of each DolphinDB installation. The setting applies to all future backups, including those taken during upgrades.',
            zh: '留空则使用各安装目录下的 .deck/backups。仅对之后的备份（含升级时的备份）生效。',
          }}
        />
        <SelectField
          {...form.field('copyTo.hostId')}
          className="md:col-span-3"
          label={{ en: 'Also copy to', zh: '同时复制到' }}
          help={{
            en: 'Deck copies manual and scheduled backups to the host that you choose here. Choose a host outside the cluster.',
            zh: '适用于手动和定时备份，建议选择集群之外的主机。',
          }}
        >
          <option value="">{t({ en: 'No copy', zh: '不复制' })}</option>
          <NamedOptions of={hosts} />
        </SelectField>
        {copyTo.hostId ? (
          <TextField
            {...form.field('copyTo.dir')}
            mono
            required
            label={{ en: 'Directory for copies', zh: '副本目录' }}
          />
        ) : null}
      </div>
      <NewHostButton onAdded={([{ id }]) => form.field('copyTo.hostId').onChange(id)} />
      {dirs.map(({ alias }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: every field of a row can be edited
        <div key={at} className="grid items-end gap-4 md:grid-cols-[10rem_10rem_1fr_auto]">
          <SelectField {...form.field(`metadataDirs.${at}.alias`)} label={{ en: 'Node', zh: '节点' }}>
            <Options of={[...new Set([...aliases, alias])]} />
          </SelectField>
          <SelectField {...form.field(`metadataDirs.${at}.part`)} label={{ en: 'Metadata', zh: '元数据' }}>
            <WordOptions words={kindWords} of={locatedKinds} />
          </SelectField>
          <TextField
            {...form.field(`metadataDirs.${at}.dir`)}
            mono
            required
            label={{ en: 'Full path on the node’s host', zh: '节点所在主机上的完整路径' }}
          />
          <Button onClick={() => form.set({ metadataDirs: dirs.filter((_, index) => index !== at) })}>
            {t({ en: 'Remove', zh: '移除' })}
          </Button>
        </div>
      ))}
      <Button
        small
        className="self-start"
        onClick={() =>
          form.set({ metadataDirs: [...dirs, { alias: aliases[0] ?? '', part: 'dfsMeta', dir: '' }] })
        }
      >
        {t({ en: 'Name a metadata directory that Deck cannot find', zh: '指定 Deck 找不到的元数据目录' })}
      </Button>
    </ActionForm>
  );
}
