'use client';

import { useState } from 'react';
import { NumberField } from '@/components/form/number-field';
import { post } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { useRequestForm } from '@/components/form/use-request-form';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField, FieldGroup, SelectField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Notice } from '@/components/ui/notice';
import { toggled } from '@/components/ui/toggled';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { savedTarget } from '@/lib/table-backups/offsite-storage/saved-target';
import type { TargetRow } from '@/lib/table-backups/offsite-storage/schemas';
import { EncryptionFields } from './encryption-fields';
import { LocationFields } from './location-fields';
import { type TargetChoices, type TargetValues, targetValues } from './target-values';

const noCluster = {
  en: 'Select at least one cluster, or allow all.',
  zh: '请至少选择一个集群，或允许所有集群使用。',
};
const notStored = { en: 'Confirm that you have stored the key.', zh: '请先确认已保存密钥。' };

const inputOf = ({ encryption, encryptionKey, isKeyStored: _, ...target }: TargetValues) => ({
  ...target,
  ...(encryption !== 'saved' && { encryptionKey: encryption === 'off' ? null : encryptionKey }),
});

/** A test's result holds until one of these changes. */
const testedPart = ({ location, secretKey, encryptionKey }: TargetValues): string =>
  JSON.stringify([location, secretKey, encryptionKey]);

export function TargetForm({ row, done, ...choices }: TargetChoices & { row?: TargetRow; done: () => void }) {
  const t = useT();
  const form = useRequestForm(row ? 'updateOffsiteTarget' : 'createOffsiteTarget', {
    values: targetValues(row, choices),
    input: (values) => ({ ...inputOf(values), targetId: row?.id as string }),
    read: row && savedTarget(row),
    check: ({ clusterIds, encryption, isKeyStored }) => ({
      clusterIds: clusterIds?.length === 0 && noCluster,
      isKeyStored: encryption === 'new' && !isKeyStored && notStored,
    }),
    done,
    success: { en: 'Target saved.', zh: '目标已保存。' },
  });
  const [test, setTest] = useState<{ of: string; saves: boolean; warnings?: Text[] }>();
  const testing = useAction(
    async (saves: boolean) => {
      const input = inputOf(form.checked());
      const started = { of: testedPart(form.checked()), saves };
      setTest(started);
      const answer = row
        ? post('testOffsiteTarget', { ...input, targetId: row.id })
        : post('testNewOffsiteTarget', input);
      return { ...started, ...(await answer) };
    },
    {
      done(ended) {
        setTest(ended);
        // Saving tests first, and stops if there is anything to read.
        if (ended.saves && ended.warnings.length === 0) form.send();
      },
    },
  );
  const isCurrent = test?.of === testedPart(form.values);
  const notes = isCurrent ? test.warnings : undefined;
  const failure = isCurrent ? testing.error : undefined;
  // A wrong field cannot be saved anyway.
  const hasFailed = failure !== undefined && !failure.fields;
  const { clusterIds } = form.values;
  return (
    <Form form={form} onSubmit={() => (notes || hasFailed ? form.send() : testing.run(true))}>
      <div className="grid grid-cols-2 gap-3">
        <TextField {...form.field('name')} label={{ en: 'Name', zh: '名称' }} required autoComplete="off" />
        <SelectField {...form.field('location.kind')} label={{ en: 'Type', zh: '类型' }}>
          <option value="s3">{t({ en: 'S3-compatible storage', zh: 'S3 兼容存储' })}</option>
          <option value="host">{t({ en: 'Another host', zh: '其他主机' })}</option>
        </SelectField>
      </div>
      <LocationFields form={form} hosts={choices.hosts} hasSavedSecret={row?.location.kind === 's3'} />
      <NumberField
        {...form.field('rateLimit')}
        label={{ en: 'Rate limit in MB/s (optional)', zh: '限速（MB/s，可选）' }}
        decimal
        empty="null"
      />
      <SelectField
        label={{ en: 'Used by', zh: '可用集群' }}
        value={clusterIds ? 'selected' : 'all'}
        onChange={({ target }) => form.set({ clusterIds: target.value === 'all' ? null : [] })}
      >
        {choices.clusters.length > 0 || clusterIds ? (
          <option value="selected">{t({ en: 'Selected clusters only', zh: '仅限指定集群' })}</option>
        ) : null}
        <option value="all">
          {t({ en: 'All clusters, including future ones', zh: '所有集群（包括今后添加的）' })}
        </option>
      </SelectField>
      {clusterIds ? (
        <FieldGroup
          {...form.group('clusterIds')}
          label={{ en: 'Selected clusters', zh: '指定集群' }}
          hidesLabel
        >
          {choices.clusters.map(({ id, name }) => (
            <CheckboxField
              key={id}
              label={name}
              checked={clusterIds.includes(id)}
              onChange={() => form.set({ clusterIds: toggled(clusterIds, id) })}
            />
          ))}
        </FieldGroup>
      ) : null}
      <EncryptionFields form={form} hasSavedKey={row?.isEncrypted ?? false} />
      <ErrorNotice error={form.error ?? failure} />
      <TestResult notes={notes} hasFailed={hasFailed} />
      <div className="flex gap-2">
        <Button type="submit" kind="primary" busy={form.busy || testing.busy}>
          {t(hasFailed || notes?.length ? { en: 'Save anyway', zh: '仍然保存' } : { en: 'Save', zh: '保存' })}
        </Button>
        <Button busy={form.busy || testing.busy} onClick={() => form.ifValid(() => testing.run(false))}>
          {t({ en: 'Test', zh: '测试' })}
        </Button>
      </div>
    </Form>
  );
}

function TestResult({ notes, hasFailed }: { notes: Text[] | undefined; hasFailed: boolean }) {
  const t = useT();
  return (
    <>
      {notes ? (
        <Notice kind={notes.length > 0 ? 'warning' : 'ok'}>
          {notes.length > 0
            ? [
                t({
                  en: 'Deck wrote, listed and read a test file.',
                  zh: 'Deck 已成功写入、列出并读取测试文件。',
                }),
                ...notes.map(t),
              ].map((line) => <p key={line}>{line}</p>)
            : t({
                en: 'The test passed: Deck wrote, listed, read and deleted a test file.',
                zh: '测试通过：Deck 已成功写入、列出、读取并删除测试文件。',
              })}
        </Notice>
      ) : null}
      {hasFailed ? (
        <p className="text-sm text-muted">
          {t({
            en: 'Deck cannot copy to this target until the test passes. Keys that may only read are enough to scan and fetch.',
            zh: '测试通过之前，Deck 无法向该目标复制。若只需扫描和取回，只读密钥即可。',
          })}
        </p>
      ) : null}
    </>
  );
}
