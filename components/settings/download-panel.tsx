'use client';

import { useState } from 'react';
import type { Action } from '@/components/form/use-action';
import { TextField } from '@/components/ui/field';
import { useT } from '@/lib/i18n/client';
import { SettingsForm } from './settings-form';

interface Downloads {
  /** Address of packages. */
  base: string;
  /** Repository of images. */
  images: string;
}

interface Props extends Downloads {
  mayEdit: boolean;
  save: Action<Downloads, void>;
}

export function DownloadPanel({ mayEdit, save, ...stored }: Props) {
  const t = useT();
  const [{ base, images }, setValue] = useState<Downloads>(stored);
  return (
    <SettingsForm
      title={{ en: 'Downloads', zh: '下载' }}
      mayEdit={mayEdit}
      onSave={() => save({ base, images })}
    >
      <TextField
        className="max-w-xl"
        mono
        label={t({ en: 'Base address', zh: '下载基址' })}
        help={t({
          en: 'Hosts download DolphinDB_Linux64_V….zip from here when a package is named by its version. Point it at a mirror inside a closed network.',
          zh: '按版本号指定安装包时，主机从此地址下载 DolphinDB_Linux64_V….zip。内网环境可指向内部镜像站。',
        })}
        value={base}
        onChange={(event) => setValue({ base: event.target.value, images })}
        disabled={!mayEdit}
      />
      <TextField
        className="max-w-xl"
        mono
        label={t({ en: 'Repository of images', zh: '镜像仓库' })}
        help={t({
          en: 'Hosts pull images from here when one is named by its tag, for example registry.example.com/dolphindb/dolphindb.',
          zh: '按标签指定镜像时，主机从此仓库拉取，例如 registry.example.com/dolphindb/dolphindb。',
        })}
        value={images}
        onChange={(event) => setValue({ base, images: event.target.value })}
        disabled={!mayEdit}
      />
    </SettingsForm>
  );
}
