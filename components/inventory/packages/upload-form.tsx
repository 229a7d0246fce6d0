'use client';

import { Upload } from 'lucide-react';
import { useRef } from 'react';
import { addressOf } from '@/components/form/requests';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Progress } from '@/components/ui/progress';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { useUpload } from './use-upload';

const files = {
  zip: {
    accept: '.zip',
    choose: { en: 'Choose a file…', zh: '选择文件…' },
    title: { en: 'Upload a zip', zh: '上传安装包' },
    about: {
      en: 'Choose a DolphinDB zip file or drop it here. Deck validates the file. When you deploy or upgrade, Deck copies it to the hosts, so they need no internet access.',
      zh: '请选择 DolphinDB 的 zip 安装包，或将其拖放到此处，Deck 会校验文件。部署或升级时由 Deck 分发到各主机，主机无需访问外网。',
    },
  },
  plugin: {
    accept: '.zip,.dos,.dom',
    choose: { en: 'Choose a file…', zh: '选择文件…' },
    title: { en: 'Upload a plugin, module or start-up script', zh: '上传插件、模块或启动脚本' },
    about: {
      en: 'Choose or drop a plugin (.zip), a module (.dos or .dom) or a script (.dos). Nothing changes on the hosts until you install it. An upgrade installs the plugins for its new version by itself.',
      zh: '请选择或拖入插件（.zip）、模块（.dos、.dom）或脚本（.dos）。安装之前不会改动主机。为新版本上传的插件会在升级时自动安装。',
    },
  },
  image: {
    accept: '.tar,.gz,.tgz',
    choose: { en: 'Choose an image…', zh: '选择镜像文件…' },
    title: { en: 'Upload a saved image', zh: '上传导出的镜像' },
    about: {
      en: 'Upload an image file exported with docker save. Deck copies the file to the hosts and loads it into Docker, so the hosts need no image registry.',
      zh: 'docker save 导出的文件。Deck 将其分发到各主机并加载。适用于无镜像仓库的环境。',
    },
  },
};

interface Props {
  kind: keyof typeof files;
  done: (id: string) => void;
  /** The cluster that a plugin, module or script is for. */
  clusterId?: string;
}

/** Sends a package, an image or a plugin to Deck. */
export function UploadForm({ kind, done, clusterId }: Props) {
  const t = useT();
  const input = useRef<HTMLInputElement>(null);
  const upload = useUpload(done, (name) =>
    clusterId ? addressOf('uploadPluginFile', { clusterId, name }) : addressOf('uploadPackage', { name }),
  );
  const { accept, about, choose, ...words } = files[kind];
  const title = t(words.title);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: dropping a file is another way to the button
    <div
      className="flex flex-col items-start gap-3"
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        const file = event.dataTransfer.files[0];
        if (file && !upload.state) upload.send(file);
      }}
    >
      <h3 className="font-semibold">{title}</h3>
      <p className="text-muted">{t(about)}</p>
      <input
        ref={input}
        type="file"
        accept={accept}
        aria-label={title}
        className="sr-only"
        tabIndex={-1}
        onChange={(event) => {
          const file = event.target.files?.[0];
          if (file) upload.send(file);
          event.target.value = '';
        }}
      />
      {upload.state ? (
        <div className="w-full" aria-live="polite">
          <p className="font-mono text-sm">{upload.state.fileName}</p>
          <Progress value={upload.state.sent} max={upload.state.total} label={title} />
          <p className="flex items-center justify-between text-sm text-muted">
            {upload.state.sent >= upload.state.total
              ? t({ en: 'Checking the file…', zh: '正在检查文件…' })
              : `${formatBytes(upload.state.sent)} / ${formatBytes(upload.state.total)}`}
            <Button small kind="quiet" onClick={upload.cancel}>
              {t({ en: 'Stop', zh: '停止' })}
            </Button>
          </p>
        </div>
      ) : (
        <Button onClick={() => input.current?.click()}>
          <Upload aria-hidden className="size-4" />
          {t(choose)}
        </Button>
      )}
      <ErrorNotice error={upload.error} />
    </div>
  );
}
