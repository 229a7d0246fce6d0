'use client';

import { useState } from 'react';
import { fieldsOf } from '@/components/form/fields-of';
import { type Action, useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField, NamedOptions, SelectField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/i18n/client';
import type { TargetInput, TargetRow } from '@/lib/offsite/schemas';

export interface TargetActions {
  hosts: { id: string; name: string }[];
  save: Action<TargetInput, string>;
  test: Action<TargetInput, void>;
}

const blank = {
  ...{ kind: 's3' as 's3' | 'host', endpoint: '', region: '', bucket: '', prefix: '', pathStyle: true },
  ...{ accessKey: '', secretKey: '', directory: '' },
};

export function TargetForm({
  row,
  hosts,
  save,
  test,
  done,
}: TargetActions & { row?: TargetRow; done: () => void }) {
  const t = useT();
  const [draft, setDraft] = useState({
    ...blank,
    hostId: hosts[0]?.id ?? '',
    name: row?.name ?? '',
    ...row?.location,
  });
  const [works, setWorks] = useState(false);
  const set = (change: Partial<typeof draft>) => {
    setDraft({ ...draft, ...change });
    setWorks(false);
  };
  const field = fieldsOf(draft, set);
  const saving = useAction(save, { done, success: { en: 'Target saved.', zh: '目标已保存。' } });
  const testing = useAction(test, { done: () => setWorks(true) });
  const start = (action: Pick<typeof saving, 'run'>) => {
    const { name, secretKey, ...location } = draft;
    saving.clear();
    testing.clear();
    setWorks(false);
    action.run({ id: row?.id, name: name || '?', secretKey, location });
  };
  return (
    <Form onSubmit={() => start(saving)}>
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
      {draft.kind === 'host' ? (
        <>
          <SelectField
            label={t({ en: 'Host', zh: '主机' })}
            help={t({
              en: 'If the host is not listed, add it on the Hosts page.',
              zh: '如果列表中没有该主机，请先在“主机”页添加。',
            })}
            required
            {...field('hostId')}
          >
            <NamedOptions of={hosts} />
          </SelectField>
          <TextField
            label={t({ en: 'Directory', zh: '目录' })}
            mono
            required
            placeholder="/data/backups"
            {...field('directory')}
          />
        </>
      ) : (
        <>
          <TextField
            label="Endpoint"
            help={
              /^\s*http:/i.test(draft.endpoint)
                ? t({
                    en: 'With http://, your backups travel unencrypted.',
                    zh: '使用 http:// 时，备份数据以明文传输。',
                  })
                : undefined
            }
            mono
            required
            placeholder="https://s3.example.com"
            {...field('endpoint')}
          />
          <div className="grid grid-cols-3 gap-3">
            <TextField label={t({ en: 'Bucket', zh: '存储桶' })} mono required {...field('bucket')} />
            <TextField label={t({ en: 'Prefix (optional)', zh: '前缀（可选）' })} mono {...field('prefix')} />
            <TextField
              label={t({ en: 'Region', zh: '区域' })}
              mono
              placeholder="us-east-1"
              {...field('region')}
            />
          </div>
          <CheckboxField small checked={draft.pathStyle} onChange={(pathStyle) => set({ pathStyle })}>
            {t({
              en: 'Use path-style addressing. Most self-hosted storage needs it.',
              zh: '使用路径式寻址（path-style）。自建存储通常需要。',
            })}
          </CheckboxField>
          <TextField
            label={t({ en: 'Access key', zh: 'Access Key' })}
            mono
            required
            autoComplete="off"
            {...field('accessKey')}
          />
          <NewPasswordField
            label={t({ en: 'Secret key', zh: 'Secret Key' })}
            help={
              row?.location.kind === 's3'
                ? t({ en: 'Leave empty to keep the current secret key.', zh: '留空则保留已保存的密钥。' })
                : undefined
            }
            {...field('secretKey')}
          />
        </>
      )}
      <ErrorNotice error={saving.error ?? testing.error} />
      {works ? (
        <Notice kind="ok">
          {t({
            en: 'The test passed: Deck wrote, listed, read and deleted a test file.',
            zh: '测试通过：Deck 已成功写入、列出、读取并删除测试文件。',
          })}
        </Notice>
      ) : null}
      <div className="flex gap-2">
        <Button type="submit" kind="primary" busy={saving.busy}>
          {t({ en: 'Save', zh: '保存' })}
        </Button>
        <Button busy={testing.busy} onClick={() => start(testing)}>
          {t({ en: 'Test', zh: '测试' })}
        </Button>
      </div>
    </Form>
  );
}
