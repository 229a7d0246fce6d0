'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import { UploadForm } from './upload-form';

export interface ForImages {
  /** Where hosts pull images that are named by their tags. */
  repository: string;
}

/** Adds an image by tag, for hosts to pull, or by uploading a saved one. */
export function AddImage({ repository, done }: ForImages & { done: (id: string) => void }) {
  const t = useT();
  const form = useRequestForm('registerImage', { values: { image: '' }, done: ({ id }) => done(id) });
  return (
    <div className="grid gap-6 p-4 md:grid-cols-2">
      <ActionForm
        form={form}
        className="flex flex-col items-start gap-3"
        kind="plain"
        verb={{ en: 'Add image', zh: '添加镜像' }}
      >
        <h3 className="font-semibold">{t({ en: 'Let the hosts pull an image', zh: '由主机拉取镜像' })}</h3>
        <p className="text-muted">
          {t({ en: 'Each host pulls it from', zh: '各主机从以下仓库拉取：' })}{' '}
          <span className="break-all font-mono text-sm">{repository}</span>
        </p>
        <TextField
          {...form.field('image')}
          className="w-full"
          label={{ en: 'Tag', zh: '镜像标签' }}
          mono
          required
          placeholder="v3.00.5"
          help={{
            en: 'You can also enter a full image name, such as registry.example.com/dolphindb:v3.00.5.',
            zh: '也可填写完整名称，例如 registry.example.com/dolphindb:v3.00.5。',
          }}
        />
      </ActionForm>
      <UploadForm kind="image" done={done} />
    </div>
  );
}
