'use client';

import { type ReactNode, useState } from 'react';
import { DialogButton, useCloseDialog } from '@/components/ui/dialog-button';
import { Radios } from '@/components/ui/radios';
import { useT } from '@/lib/core/i18n/client';
import { AddImage, type ForImages } from './add-image';
import { AddPackage } from './add-package';

export interface ForPackages extends ForImages {
  /** Where hosts download a version from. */
  base: string;
}

const kinds = {
  server: { en: 'Server package', zh: 'server 安装包' },
  image: { en: 'Container image', zh: '容器镜像' },
};

function Forms({ base, repository }: ForPackages): ReactNode {
  const t = useT();
  const close = useCloseDialog();
  const [kind, setKind] = useState<keyof typeof kinds>('server');
  return (
    <div className="-m-4">
      <fieldset className="flex flex-wrap gap-x-5 border-line border-b px-4 py-3">
        <legend className="sr-only">{t({ en: 'Kind of package', zh: '安装包类型' })}</legend>
        <Radios name="kind" words={kinds} value={kind} onChange={setKind} />
      </fieldset>
      {kind === 'server' ? (
        <AddPackage base={base} done={close} />
      ) : (
        <AddImage repository={repository} done={close} />
      )}
    </div>
  );
}

export function AddPackageButton(props: ForPackages): ReactNode {
  const t = useT();
  return (
    <DialogButton kind="primary" wide label={t({ en: 'Add package', zh: '添加安装包' })}>
      <Forms {...props} />
    </DialogButton>
  );
}
