'use client';

import type { Fields } from '@/components/form/use-fields';
import { NewHostButton } from '@/components/inventory/hosts/new-host';
import { CheckboxField, NamedOptions, SelectField, TextField } from '@/components/ui/field';
import { NewPasswordField } from '@/components/ui/new-password-field';
import type { TargetValues } from './target-values';

interface Props {
  form: Fields<TargetValues>;
  hosts: { id: string; name: string }[];
  hasSavedSecret: boolean;
}

/** These providers want the bucket in the host name. */
const HOSTED = /\.(aliyuncs|myqcloud|myhuaweicloud|amazonaws|i?volces)\.com\b/i;

/** Where a target is, and the keys for it. */
export function LocationFields({ form, hosts, hasSavedSecret }: Props) {
  const { kind, endpoint } = form.values.location;
  const setEndpoint = (typed: string): void => {
    const isHosted = HOSTED.test(typed);
    if (isHosted !== HOSTED.test(endpoint)) form.box('location.pathStyle').onChange(!isHosted);
    form.field('location.endpoint').onChange(typed);
  };
  return kind === 'host' ? (
    <>
      <SelectField label={{ en: 'Host', zh: '主机' }} required {...form.field('location.hostId')}>
        <NamedOptions of={hosts} />
      </SelectField>
      <NewHostButton onAdded={([{ id }]) => form.field('location.hostId').onChange(id)} />
      <TextField
        label={{ en: 'Directory', zh: '目录' }}
        mono
        required
        placeholder="/data/backups"
        {...form.field('location.directory')}
      />
    </>
  ) : (
    <>
      <TextField
        label="Endpoint"
        help={
          /^http:/i.test(endpoint) && {
            en: 'With http://, your backups travel unencrypted.',
            zh: '使用 http:// 时，备份数据以明文传输。',
          }
        }
        mono
        required
        placeholder="https://s3.example.com"
        {...form.field('location.endpoint')}
        onChange={({ target }) => setEndpoint(target.value)}
      />
      <div className="grid grid-cols-3 gap-3">
        <TextField label={{ en: 'Bucket', zh: '存储桶' }} mono required {...form.field('location.bucket')} />
        <TextField
          label={{ en: 'Prefix (optional)', zh: '前缀（可选）' }}
          mono
          {...form.field('location.prefix')}
        />
        <TextField
          label={{ en: 'Region', zh: '区域' }}
          mono
          placeholder="us-east-1"
          {...form.field('location.region')}
        />
      </div>
      <CheckboxField
        {...form.box('location.pathStyle')}
        small
        label={{
          en: 'Use path-style addressing. Most self-hosted storage needs it.',
          zh: '使用路径式寻址（path-style）。自建存储通常需要。',
        }}
      />
      <TextField
        label={{ en: 'Access key', zh: 'Access Key' }}
        mono
        required
        autoComplete="off"
        {...form.field('location.accessKey')}
      />
      <NewPasswordField
        label={{ en: 'Secret key', zh: 'Secret Key' }}
        help={
          hasSavedSecret && {
            en: 'Leave empty to keep the current secret key.',
            zh: '留空则保留已保存的密钥。',
          }
        }
        {...form.field('secretKey')}
      />
    </>
  );
}
