'use client';

import { ActionForm } from '@/components/form/action-form';
import { NumberField } from '@/components/form/number-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { ZoneField } from '@/components/form/zone-field';
import { Dialog } from '@/components/ui/dialog';
import { CheckboxField, NamedOptions, SelectField, TextField } from '@/components/ui/field';
import { typedForm } from '@/lib/core/format/offset-zone';
import { useT, useZone } from '@/lib/core/i18n/client';
import type { PolicyInput } from '@/lib/table-backups/policies/policy-input';
import type { PolicyChoices, PolicyRow } from '@/lib/table-backups/policies/view';
import { savedPolicy } from '@/lib/table-backups/restore-points/saved-policy';
import { ScheduleField } from './schedule-field';
import { SelectionField } from './selection-field';

interface Props {
  clusterId: string;
  /** Absent for a new policy. */
  row: PolicyRow | undefined;
  /** Proposed for a new policy. */
  name?: string;
  choices: PolicyChoices;
  onClose: () => void;
}

const backupLabels = {
  schedule: { en: 'Back up', zh: '备份周期' },
  time: { en: 'Backup time', zh: '备份时间' },
  cron: { en: 'Cron expression for backups', zh: '备份的 cron 表达式' },
};
const drillLabels = {
  schedule: { en: 'Restore drill', zh: '恢复演练周期' },
  time: { en: 'Drill time', zh: '演练时间' },
  cron: { en: 'Cron expression for drills', zh: '演练的 cron 表达式' },
};
const retention = [
  ['keepDaily', { en: 'Daily restore points to keep', zh: '保留每日恢复点（个）' }],
  ['keepWeekly', { en: 'Weekly restore points to keep', zh: '保留每周恢复点（个）' }],
  ['keepMonthly', { en: 'Monthly restore points to keep', zh: '保留每月恢复点（个）' }],
] as const;

const defaults = ({ nodes, directory }: PolicyChoices, name: string, timeZone: string): PolicyInput => ({
  name,
  enabled: true,
  selection: [],
  includeSettings: true,
  nodeAlias: nodes[0]?.alias ?? '',
  directory,
  cron: '0 2 * * *',
  timeZone,
  keepDaily: 7,
  keepWeekly: 4,
  keepMonthly: 12,
  drillCron: '',
  offsiteTargetId: '',
});

const editTitle = { en: 'Edit backup policy', zh: '编辑备份策略' };
const newTitle = { en: 'New backup policy', zh: '新建备份策略' };
const noDatabase = { en: 'Select at least one database.', zh: '请至少选择一个数据库。' };

const directoryHelp = {
  en: 'The directory needs space for two full backups of the tables, plus later incremental backups. A separate disk is best. For a node in a container, the directory must be mounted.',
  zh: '该目录需能容纳两份全量备份及之后的增量备份，建议使用独立的磁盘。节点在容器中运行时，该目录须已挂载。',
};

const includeSettingsLabel = {
  en: 'Include users, permissions and function views (stored functions)',
  zh: '同时备份用户、权限和函数视图',
};

export default function PolicyDialog({ clusterId, row, name = '', choices, onClose }: Props) {
  const t = useT();
  const zone = typedForm(useZone());
  const first = row?.settings ?? defaults(choices, name, zone);
  const form = useRequestForm(row ? 'updateBackupPolicy' : 'createBackupPolicy', {
    values: { ...first, selection: first.selection.length > 0 ? first.selection : null },
    input: (values) => ({ ...values, selection: values.selection ?? [], clusterId, policyId: row?.id }),
    read: row && savedPolicy(row.settings, choices.offsiteTargets),
    check: ({ selection }) => ({ selection: selection?.length === 0 && noDatabase }),
    done: onClose,
    success: { en: 'Policy saved', zh: '策略已保存' },
  });
  const policy = form.values;
  // A suggested directory follows the node, because a container mounts only its own installation.
  const chooseNode = (nodeAlias: string): void => {
    const isSuggested = choices.nodes.some(({ directory }) => directory === policy.directory);
    const own = choices.nodes.find(({ alias }) => alias === nodeAlias)?.directory;
    form.set({ nodeAlias, ...(isSuggested && own && { directory: own }) });
  };
  return (
    <Dialog open wide onClose={onClose} title={t(row ? editTitle : newTitle)}>
      <ActionForm form={form} onClose={onClose}>
        <TextField {...form.field('name')} required className="max-w-xs" label={{ en: 'Name', zh: '名称' }} />
        <SelectionField {...form.field('selection')} databases={choices.databases} />
        <CheckboxField {...form.box('includeSettings')} small label={includeSettingsLabel} />
        <div className="grid grid-cols-3 gap-x-4 gap-y-3">
          <SelectField
            {...form.field('nodeAlias')}
            required
            label={{ en: 'Data node', zh: '数据节点' }}
            onChange={({ target }) => chooseNode(target.value)}
          >
            {choices.nodes.some(({ alias }) => alias === policy.nodeAlias) ? null : (
              <option value={policy.nodeAlias}>–</option>
            )}
            <NamedOptions
              of={choices.nodes.map(({ alias, address }) => ({ id: alias, name: `${alias} (${address})` }))}
            />
          </SelectField>
          <TextField
            mono
            required
            className="col-span-2"
            label={{ en: 'Directory on the node’s host', zh: '该节点主机上的目录' }}
            help={directoryHelp}
            {...form.field('directory')}
          />
          <ScheduleField {...form.field('cron')} labels={backupLabels} timeZone={policy.timeZone} />
          <ZoneField {...form.field('timeZone')} />
          <p className="col-span-3 -mt-2 text-sm text-muted">
            {t({
              en: 'A backup briefly blocks writes, so clients must retry failed writes. Choose a time outside trading hours and data imports.',
              zh: '备份会短暂阻塞写入，写入程序需能重试。请避开交易和数据导入时段。',
            })}
          </p>
          {retention.map(([field, label]) => (
            <NumberField key={field} {...form.field(field)} required label={label} />
          ))}
          <ScheduleField {...form.field('drillCron')} labels={drillLabels} timeZone={policy.timeZone} />
          <SelectField label={{ en: 'Off-site copy', zh: '异地副本' }} {...form.field('offsiteTargetId')}>
            <option value="">{t({ en: 'None', zh: '无' })}</option>
            <NamedOptions of={choices.offsiteTargets} />
          </SelectField>
        </div>
        <CheckboxField small checked={!policy.enabled} onChange={(paused) => form.set({ enabled: !paused })}>
          {t({ en: 'Pause this policy', zh: '暂停该策略' })}
        </CheckboxField>
      </ActionForm>
    </Dialog>
  );
}
