'use client';

import { useRouter } from 'next/navigation';
import { type ReactNode, useState } from 'react';
import { DateField } from '@/components/form/date-field';
import { orRequest } from '@/components/form/or-request';
import { useAction } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { Button } from '@/components/ui/button';
import { DetailList } from '@/components/ui/detail-list';
import { DialogButton, useCloseDialog } from '@/components/ui/dialog-button';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { CheckboxField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Panel } from '@/components/ui/panel';
import { useWhen } from '@/components/ui/time';
import { useT, useZone } from '@/lib/core/i18n/client';
import { savedBackupSettings } from '@/lib/operations/metadata-backup/saved-settings';
import type { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { CopyFields } from './copy-fields';
import { MetadataDirFields } from './metadata-dir-fields';

interface Props {
  clusterId: string;
  value: BackupSettings;
  /** Time of the next backup, in epoch ms. */
  next: number | undefined;
  hosts: { id: string; name: string }[];
  /** Aliases of the nodes that keep metadata. */
  aliases: string[];
  mayEdit: boolean;
}

/** Returns a timestamp's time of day in the user's time zone. */
const clockOf = (iso: string, timeZone: string) =>
  iso && new Date(iso).toLocaleTimeString('en-GB', { timeZone, hour: '2-digit', minute: '2-digit' });

/** Returns the next occurrence of this time of day in the user's time zone. */
function nextAt(clock: string): string {
  const [hours = 0, minutes = 0] = clock.split(':').map(Number);
  const at = new Date();
  at.setHours(hours, minutes, 0, 0);
  if (at.getTime() <= Date.now()) at.setDate(at.getDate() + 1);
  return at.toISOString();
}

function ScheduleForm({ clusterId, value, hosts, aliases }: Props): ReactNode {
  const t = useT();
  const zone = useZone();
  const router = useRouter();
  const close = useCloseDialog();
  const save = useSave('updateBackupSchedule', savedBackupSettings(value));
  const saving = useAction(orRequest(save), {
    done: () => {
      close();
      router.refresh();
    },
    success: { en: 'Saved.', zh: '已保存。' },
  });
  const [enabled, setEnabled] = useState(value.enabled);
  const [everyHours, setEvery] = useState(String(value.everyHours));
  const [clock, setClock] = useState<string>();
  const [keep, setKeep] = useState(String(value.keep));
  const [baseDir, setBaseDir] = useState(value.baseDir);
  const [copyTo, setCopyTo] = useState(value.copyTo);
  const [metadataDirs, setMetadataDirs] = useState(value.metadataDirs ?? []);
  return (
    <Form
      className="flex flex-col gap-3"
      onSubmit={() =>
        saving.run({
          clusterId,
          enabled,
          everyHours: Number(everyHours),
          startAt: clock === undefined ? value.startAt : clock && nextAt(clock),
          keep: Number(keep),
          baseDir: baseDir.trim(),
          copyTo: copyTo ?? null,
          metadataDirs,
        })
      }
    >
      <CheckboxField small checked={enabled} onChange={setEnabled}>
        {t({
          en: 'Back up metadata and configuration regularly, while the cluster runs',
          zh: '在集群运行时定期备份元数据和配置',
        })}
      </CheckboxField>
      <div className="grid gap-4 md:grid-cols-[7rem_9rem_9rem_1fr]">
        <TextField
          field="everyHours"
          type="number"
          min={1}
          max={720}
          required
          label={t({ en: 'Every (h)', zh: '间隔（小时）' })}
          value={everyHours}
          onChange={(event) => setEvery(event.target.value)}
        />
        <DateField
          kind="time"
          field="startAt"
          label={t({ en: 'Starting at', zh: '开始时间' })}
          help={t({ en: 'In your time zone. Leave empty to start now.', zh: '本地时间。留空则立即开始。' })}
          value={clock ?? clockOf(value.startAt, zone)}
          onChange={setClock}
        />
        <TextField
          field="keep"
          type="number"
          min={1}
          max={200}
          required
          label={t({ en: 'Backups to keep', zh: '保留份数' })}
          help={t({
            en: 'Scheduled backups, plus 4 weekly and 3 monthly ones.',
            zh: '仅限定时备份，另保留 4 份周备份和 3 份月备份。',
          })}
          value={keep}
          onChange={(event) => setKeep(event.target.value)}
        />
        <TextField
          field="baseDir"
          mono
          label={t({ en: 'Directory on the hosts', zh: '主机上的目录' })}
          help={t({
            en: 'If you leave this field empty, Deck stores backups in the .deck/backups folder of each DolphinDB installation. The setting applies to all future backups, including those taken during upgrades.',
            zh: '留空则使用各安装目录下的 .deck/backups。仅对之后的备份（含升级时的备份）生效。',
          })}
          value={baseDir}
          onChange={(event) => setBaseDir(event.target.value)}
        />
        <CopyFields hosts={hosts} copyTo={copyTo} onChange={setCopyTo} />
      </div>
      <MetadataDirFields aliases={aliases} dirs={metadataDirs} onChange={setMetadataDirs} />
      <DialogFooter onClose={close} error={saving.error}>
        <Button type="submit" kind="primary" busy={saving.busy}>
          {t({ en: 'Save', zh: '保存' })}
        </Button>
      </DialogFooter>
    </Form>
  );
}

/** Backup schedule, retention and location. */
export function SchedulePanel(props: Props): ReactNode {
  const { value, next, hosts, mayEdit } = props;
  const { enabled, everyHours, keep, baseDir, copyTo, metadataDirs } = value;
  const t = useT();
  const when = useWhen();
  const title = t({ en: 'Schedule and location', zh: '定时与位置' });
  const edit = mayEdit && (
    <DialogButton small wide label={t({ en: 'Edit…', zh: '编辑…' })} title={title}>
      <ScheduleForm {...props} />
    </DialogButton>
  );
  const schedule = enabled
    ? {
        en: `Every ${everyHours} h, keeping the last ${keep}, 4 weekly and 3 monthly`,
        zh: `每 ${everyHours} 小时一次，保留最近 ${keep} 份，以及 4 份周备份和 3 份月备份`,
      }
    : { en: 'Off', zh: '未启用' };
  const copyHost = hosts.find(({ id }) => id === copyTo?.hostId)?.name;
  return (
    <Panel title={title} actions={edit}>
      <div className="px-4 py-3">
        <DetailList
          rows={[
            [{ en: 'Schedule', zh: '定时备份' }, t(schedule)],
            [{ en: 'Next backup', zh: '下次备份' }, next && when.time(new Date(next))],
            [
              { en: 'Location', zh: '位置' },
              baseDir || t({ en: '.deck/backups in each installation', zh: '各安装目录下的 .deck/backups' }),
            ],
            [{ en: 'Copies', zh: '另存到' }, copyTo && [copyHost, copyTo.dir].filter(Boolean).join(':')],
            [
              { en: 'Metadata directories', zh: '元数据目录' },
              metadataDirs?.map(({ alias, dir }) => `${alias}: ${dir}`).join(', ') || undefined,
            ],
          ]}
        />
      </div>
    </Panel>
  );
}
