'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { SelectField, TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import { UploadForm } from './upload-form';

interface Props {
  base: string;
  done: (id: string) => void;
}

/** The two ways to add a package: upload a zip, or specify a version for the hosts to download. */
export function AddPackage({ base, done }: Props) {
  const t = useT();
  const form = useRequestForm('registerDownload', {
    values: { version: '', arch: 'x86_64' },
    done: ({ id }) => done(id),
  });
  return (
    <div className="grid gap-6 p-4 md:grid-cols-2">
      <UploadForm kind="zip" done={done} />
      <ActionForm
        form={form}
        className="flex flex-col items-start gap-3"
        kind="plain"
        verb={{ en: 'Add version', zh: '添加版本' }}
      >
        <h3 className="font-semibold">
          {t({ en: 'Let the hosts download a version', zh: '由主机按版本下载' })}
        </h3>
        <p className="text-muted">
          {t({ en: 'Each host downloads it from', zh: '各主机从以下地址下载：' })}{' '}
          <span className="break-all font-mono text-sm">{base}</span>
        </p>
        <TextField
          {...form.field('version')}
          className="w-full"
          label={{ en: 'Version', zh: '版本' }}
          mono
          required
          placeholder="2.00.11.3"
          help={{
            en: 'For an ABI or JIT build, add the suffix: 2.00.11.3_ABI or 2.00.11.3_JIT.',
            zh: '如需 ABI 或 JIT 版本，请加上后缀，例如 2.00.11.3_ABI 或 2.00.11.3_JIT。',
          }}
        />
        <SelectField {...form.field('arch')} className="w-full" label={{ en: 'Architecture', zh: '架构' }}>
          <option value="x86_64">x86_64 (Linux64)</option>
          <option value="aarch64">aarch64 (ARM64)</option>
        </SelectField>
      </ActionForm>
    </div>
  );
}
