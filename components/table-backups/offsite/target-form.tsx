'use client';

import { useState } from 'react';
import { fieldsOf } from '@/components/form/fields-of';
import { send, useAction } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { SelectField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { newAgeKey } from '@/lib/table-backups/offsite-storage/age-key';
import { savedTarget } from '@/lib/table-backups/offsite-storage/saved-target';
import type { TargetRow } from '@/lib/table-backups/offsite-storage/schemas';
import { ClusterFields } from './cluster-fields';
import { type Encryption, EncryptionFields } from './encryption-fields';
import { blankLocation, LocationFields } from './location-fields';

export interface TargetChoices {
  hosts: { id: string; name: string }[];
  clusters: { id: string; name: string }[];
}

/** These providers want the bucket in the host name. */
const HOSTED = /\.(aliyuncs|myqcloud|myhuaweicloud|amazonaws|i?volces)\.com\b/i;

/** A new target starts with no cluster, so that the administrator names them. */
function initialClusters(row: TargetRow | undefined, clusters: TargetChoices['clusters']): string[] | null {
  if (row) return row.clusterIds?.filter((id) => clusters.some((each) => each.id === id)) ?? null;
  return [];
}

/** A new target starts with a new key. */
function initialEncryption(row: TargetRow | undefined): Encryption {
  if (row) return { mode: row.isEncrypted ? 'saved' : 'off', key: '', isStored: false };
  return { mode: 'new', key: newAgeKey(), isStored: false };
}

export function TargetForm({
  row,
  hosts,
  clusters,
  done,
}: TargetChoices & { row?: TargetRow; done: () => void }) {
  const t = useT();
  const [draft, setDraft] = useState({
    ...blankLocation,
    hostId: hosts[0]?.id ?? '',
    name: row?.name ?? '',
    rateLimit: String(row?.rateLimit ?? ''),
    ...row?.location,
  });
  const [encryption, setEncryption] = useState(() => initialEncryption(row));
  const [clusterIds, setClusterIds] = useState(() => initialClusters(row, clusters));
  /** The warnings of a test that has passed. */
  const [notes, setNotes] = useState<Text[]>();
  const { name, secretKey, rateLimit, ...location } = draft;
  const input = {
    name: name || '?',
    secretKey,
    clusterIds,
    location,
    rateLimit: rateLimit ? Number(rateLimit) : null,
    ...(encryption.mode !== 'saved' && { encryptionKey: encryption.mode === 'off' ? null : encryption.key }),
  };
  const update = useSave('updateOffsiteTarget', row && savedTarget(row));
  const save = (target: typeof input) =>
    row
      ? update({ targetId: row.id, ...target })
      : send('createOffsiteTarget', { encryptionKey: null, ...target });
  const test = (target: typeof input) =>
    row ? send('testOffsiteTarget', { targetId: row.id, ...target }) : send('testNewOffsiteTarget', target);
  const saving = useAction(save, { done, success: { en: 'Target saved.', zh: '目标已保存。' } });
  const testing = useAction(test, { done: ({ warnings }) => setNotes(warnings) });
  // Saving tests first, and stops if there is anything to read.
  const checking = useAction(test, {
    done: ({ warnings }) => (warnings.length > 0 ? setNotes(warnings) : saving.run(input)),
  });
  const failure = testing.error ?? checking.error;
  const reset = () => {
    for (const action of [saving, testing, checking]) action.clear();
    setNotes(undefined);
  };
  const set = (change: Partial<typeof draft>) => {
    const isHosted = HOSTED.test(change.endpoint ?? draft.endpoint);
    setDraft({
      ...draft,
      ...(isHosted !== HOSTED.test(draft.endpoint) && { pathStyle: !isHosted }),
      ...change,
    });
    reset();
  };
  const field = fieldsOf(draft, set);
  const start = (action: Pick<typeof saving, 'run'>) => {
    reset();
    action.run(input);
  };
  const blocked =
    (clusterIds?.length === 0 &&
      t({
        en: 'Select at least one cluster, or allow all.',
        zh: '请至少选择一个集群，或允许所有集群使用。',
      })) ||
    (encryption.mode === 'new' &&
      !encryption.isStored &&
      t({ en: 'Confirm that you have stored the key.', zh: '请先确认已保存密钥。' }));
  return (
    <Form onSubmit={() => blocked || start(notes || failure || saving.error ? saving : checking)}>
      <div className="grid grid-cols-2 gap-3">
        <TextField
          label={t({ en: 'Name', zh: '名称' })}
          required
          maxLength={60}
          autoComplete="off"
          {...field('name')}
        />
        <SelectField label={t({ en: 'Type', zh: '类型' })} {...field('kind')}>
          <option value="s3">{t({ en: 'S3-compatible storage', zh: 'S3 兼容存储' })}</option>
          <option value="host">{t({ en: 'Another host', zh: '其他主机' })}</option>
        </SelectField>
      </div>
      <LocationFields draft={draft} hosts={hosts} set={set} hasSavedSecret={row?.location.kind === 's3'} />
      <TextField
        label={t({ en: 'Rate limit in MB/s (optional)', zh: '限速（MB/s，可选）' })}
        type="number"
        min={0.1}
        max={100_000}
        step="any"
        {...field('rateLimit')}
      />
      <ClusterFields clusters={clusters} value={clusterIds} onChange={setClusterIds} />
      <EncryptionFields
        value={encryption}
        hasSavedKey={row?.isEncrypted ?? false}
        onChange={(value) => {
          if (value.key !== encryption.key) reset();
          setEncryption(value);
        }}
      />
      <ErrorNotice error={saving.error ?? failure} />
      <TestResult notes={notes} hasFailed={failure !== undefined} />
      <div className="flex gap-2">
        <Button type="submit" kind="primary" busy={saving.busy || checking.busy} blocked={blocked}>
          {t(failure || notes?.length ? { en: 'Save anyway', zh: '仍然保存' } : { en: 'Save', zh: '保存' })}
        </Button>
        <Button busy={testing.busy} onClick={() => start(testing)}>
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
