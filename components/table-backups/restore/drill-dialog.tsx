'use client';

import { useFields } from '@/components/form/use-fields';
import { shownError, useRequest } from '@/components/form/use-request';
import { useSettled } from '@/components/form/use-settled';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';
import {
  ALL_DATABASES,
  chosenDatabase,
  DatabaseField,
  given,
  type PointDialogProps,
  ReaderFields,
  TakenAt,
} from './source-fields';

/** Starts a restore drill. Mount it to open it. */
export default function DrillDialog({ clusterId, pointId, onClose }: PointDialogProps) {
  const t = useT();
  const { data: choices, error } = useRequest('getRestoreChoices', { clusterId, pointId });
  const form = useFields({ database: ALL_DATABASES, nodeAlias: '', directory: '' });
  const draft = form.values;
  const input = useSettled({
    clusterId,
    pointId,
    database: chosenDatabase(draft.database),
    nodeAlias: given(draft.nodeAlias),
    directory: given(draft.directory),
  });
  return (
    <OperationDialog
      kind="restore-drill"
      input={choices && input}
      title={t({ en: 'Run a restore drill', zh: '恢复演练' })}
      verb={{ en: 'Start the drill', zh: '开始演练' }}
      onClose={onClose}
      fields={form}
      form={
        choices ? (
          <>
            <TakenAt choices={choices} />
            <DatabaseField {...form.field('database')} choices={choices} />
            <ReaderFields
              nodes={choices.clusters.find(({ id }) => id === clusterId)?.dataNodes ?? []}
              form={form}
            />
          </>
        ) : (
          <ErrorNotice error={error ? shownError(error) : undefined} />
        )
      }
    />
  );
}
