'use client';

import type { ReactNode } from 'react';
import { TextField } from '@/components/ui/field';
import type { GeneralSettings } from '@/lib/platform/settings/settings';
import { SettingsPanel } from './settings-panel';

interface Props {
  value: GeneralSettings;
  mayEdit: boolean;
}

const baseLabel = { en: 'Base address', zh: '下载基址' };
const imagesLabel = { en: 'Image repository', zh: '镜像仓库' };

export function DownloadPanel({ value, mayEdit }: Props): ReactNode {
  return (
    <SettingsPanel
      title={{ en: 'Downloads', zh: '下载' }}
      mayEdit={mayEdit}
      facts={[
        [
          baseLabel,
          <code key="base" className="text-sm">
            {value.downloadBase}
          </code>,
        ],
        [
          imagesLabel,
          <code key="images" className="text-sm">
            {value.imageRepository}
          </code>,
        ],
      ]}
      values={{ downloadBase: value.downloadBase, imageRepository: value.imageRepository }}
      request="updateGeneralSettings"
      saved={value}
    >
      {(form) => (
        <>
          <TextField
            {...form.field('downloadBase')}
            mono
            label={baseLabel}
            help={{
              en: 'When you add a package by its version number, hosts download the DolphinDB zip file of that version from this address. On an offline network, enter the address of an internal mirror.',
              zh: '按版本号指定安装包时，主机从此地址下载 DolphinDB_Linux64_V….zip。内网环境可指向内部镜像站。',
            }}
          />
          <TextField
            {...form.field('imageRepository')}
            mono
            label={imagesLabel}
            help={{
              en: 'When you add a container image by its tag, hosts pull the image from this repository, for example registry.example.com/dolphindb/dolphindb.',
              zh: '按标签指定镜像时，主机从此仓库拉取，例如 registry.example.com/dolphindb/dolphindb。',
            }}
          />
        </>
      )}
    </SettingsPanel>
  );
}
