'use client';

import { type Fields, useFields } from '@/components/form/use-fields';
import { shownError, useRequest } from '@/components/form/use-request';
import { useSettled } from '@/components/form/use-settled';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField, NamedOptions, Options, SelectField, TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { RestoreChoices } from '@/lib/table-backups/restore/choices';
import type { RestoreInput } from '@/lib/table-backups/restore/input';
import { RestorePreview } from './restore-preview';
import {
  chosenDatabase,
  DatabaseField,
  given,
  type PointDialogProps,
  ReaderFields,
  TakenAt,
} from './source-fields';

const ofTable = { table: '', partitions: '', newTable: '' };
const ofDatabase = { ...ofTable, database: '', newDatabase: '' };
const ofCluster = { nodeAlias: '', directory: '' };
const blank = {
  ...ofDatabase,
  ...ofCluster,
  clusterId: '',
  includeSettings: false,
  includeGrants: true,
  keepReplaced: true,
  withoutRehearsal: false,
};
type Draft = typeof blank;

interface Props extends PointDialogProps {
  /** What is selected at first. */
  part?: { database: string; table: string; partitions: string[] };
}

function toInput(draft: Draft, { clusterId, pointId, part }: Props): RestoreInput {
  // The name of a partition may contain a separator.
  const partitions =
    part && draft.partitions === part.partitions.join(', ')
      ? part.partitions
      : draft.partitions.split(/[\s,;，；、]+/).filter(Boolean);
  return {
    clusterId: draft.clusterId,
    sourceClusterId: clusterId,
    pointId,
    database: chosenDatabase(draft.database),
    table: given(draft.table),
    partitions: partitions.length > 0 ? partitions : undefined,
    newDatabase: given(draft.newDatabase),
    newTable: given(draft.newTable),
    nodeAlias: given(draft.nodeAlias),
    directory: given(draft.directory),
    includeSettings: draft.includeSettings,
    includeGrants: draft.includeGrants,
    discardReplaced: !draft.keepReplaced,
    withoutRehearsal: draft.withoutRehearsal || undefined,
  };
}

function RestoreFields({ choices, form }: { choices: RestoreChoices; form: Fields<Draft> }) {
  const t = useT();
  const { table, clusterId } = form.values;
  const database = chosenDatabase(form.values.database);
  return (
    <>
      <TakenAt choices={choices} />
      <div className="grid grid-cols-2 gap-4">
        <div className="flex flex-col gap-3">
          <DatabaseField
            choices={choices}
            {...form.field('database')}
            onChange={(event) => form.set({ ...ofDatabase, database: event.target.value })}
          />
          {database ? (
            <SelectField
              label={{ en: 'Table', zh: '表' }}
              {...form.field('table')}
              onChange={(event) => form.set({ ...ofTable, table: event.target.value })}
            >
              <option value="">{t({ en: 'All tables', zh: '全部表' })}</option>
              <Options of={choices.databases.find(({ path }) => path === database)?.tables ?? []} />
            </SelectField>
          ) : null}
          {table ? (
            <TextField
              label={{ en: 'Partitions', zh: '分区' }}
              placeholder={t({ en: 'All partitions', zh: '全部分区' })}
              help={{ en: 'For example: 2024.01.05, 202402*', zh: '例如：2024.01.05, 202402*' }}
              mono
              {...form.field('partitions')}
            />
          ) : null}
        </div>
        <div className="flex flex-col gap-3">
          <SelectField
            label={{ en: 'Target cluster', zh: '目标集群' }}
            {...form.field('clusterId')}
            onChange={(event) => form.set({ ...ofCluster, clusterId: event.target.value })}
          >
            <NamedOptions of={choices.clusters} />
          </SelectField>
          {database ? (
            <TextField
              label={{ en: 'New database name (optional)', zh: '新数据库名（可选）' }}
              placeholder={database}
              mono
              {...form.field('newDatabase')}
            />
          ) : null}
          {table ? (
            <TextField
              label={{ en: 'New table name (optional)', zh: '新表名（可选）' }}
              placeholder={table}
              mono
              {...form.field('newTable')}
            />
          ) : null}
        </div>
      </div>
      <CheckboxField
        {...form.box('keepReplaced')}
        small
        label={{
          en: 'Save the existing data in a separate table before overwriting it',
          zh: '覆盖前将现有数据另存为一张表',
        }}
      />
      <CheckboxField
        {...form.box('includeGrants')}
        small
        label={{ en: 'Give recreated tables the grants that they had', zh: '为重建的表恢复原有授权' }}
      />
      <CheckboxField
        {...form.box('withoutRehearsal')}
        small
        label={{
          en: 'Do not wait for a rehearsal if the database is new',
          zh: '恢复到新数据库时跳过备份预演',
        }}
      />
      {choices.hasSettings ? (
        <CheckboxField
          {...form.box('includeSettings')}
          small
          label={{
            en: 'Also restore users, permissions and function views (stored functions) that the cluster does not have',
            zh: '同时恢复集群中缺少的用户、权限和函数视图',
          }}
        />
      ) : null}
      <ReaderFields
        nodes={choices.clusters.find(({ id }) => id === clusterId)?.dataNodes ?? []}
        form={form}
      />
    </>
  );
}

/** Chooses what to restore and where, and shows what that replaces. Mount it to open it. */
export default function RestoreDialog(props: Props) {
  const t = useT();
  const { clusterId, pointId, part } = props;
  const { data: choices, error } = useRequest('getRestoreChoices', { clusterId, pointId });
  const form = useFields({
    ...blank,
    clusterId,
    ...(part && { database: part.database, table: part.table, partitions: part.partitions.join(', ') }),
  });
  const input = useSettled(toInput(form.values, props));
  return (
    <OperationDialog
      kind="table-restore"
      input={form.values.database ? input : undefined}
      title={t({ en: 'Restore tables', zh: '恢复库表' })}
      verb={(shown) =>
        shown?.lines.some(({ replaces }) => replaces)
          ? { en: 'Restore and replace', zh: '恢复并替换' }
          : { en: 'Restore', zh: '开始恢复' }
      }
      onClose={props.onClose}
      fields={form}
      form={
        choices ? (
          <RestoreFields choices={choices} form={form} />
        ) : (
          <ErrorNotice error={error ? shownError(error) : undefined} />
        )
      }
    >
      {(shown) => <RestorePreview {...shown} />}
    </OperationDialog>
  );
}
