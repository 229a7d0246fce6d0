'use client';

import { type ReactNode, useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { UploadForm } from '@/components/inventory/packages/upload-form';
import { Button } from '@/components/ui/button';
import { DialogButton, useCloseDialog } from '@/components/ui/dialog-button';
import { lazily } from '@/components/ui/lazily';
import { OpeningRow } from '@/components/ui/opening-row';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { PluginFile } from '@/lib/inventory/plugins/schemas';

const InstallDialog = lazily(async () => ({ default: (await import('./file-dialogs')).InstallDialog }));

const kinds = {
  plugin: { en: 'Plugin', zh: '插件' },
  module: { en: 'Module', zh: '模块' },
  script: { en: 'Start-up script', zh: '启动脚本' },
};
const heads = [
  { en: 'Name', zh: '名称' },
  { en: 'Kind', zh: '类型' },
  { en: 'Version', zh: '版本' },
  { en: 'Actions', zh: '操作' },
];
const needsRole = {
  en: 'Uploaded code runs on the hosts, so uploading and installing need the operator role on all clusters.',
  zh: '上传的代码会在主机上运行，因此上传和安装需要所有集群的操作员角色。',
};

interface Props {
  clusterId: string;
  files: PluginFile[];
  mayInstall: boolean;
}

function PluginUpload({ clusterId }: { clusterId: string }): ReactNode {
  return <UploadForm kind="plugin" clusterId={clusterId} done={useCloseDialog()} />;
}

/** The files that Deck can install on this cluster. */
export function Uploads({ clusterId, files, mayInstall }: Props) {
  const t = useT();
  const [installing, setInstalling] = useState<PluginFile>();
  const [removing, setRemoving] = useState<PluginFile>();
  const title = t({ en: 'Uploaded files', zh: '已上传的文件' });
  const { shown, search, footer } = useShortList(files, {
    size: 5,
    search: {
      label: t({ en: 'Search files', zh: '搜索文件' }),
      textOf: ({ name, fileName }) => `${name} ${fileName}`,
    },
  });
  const blocked = !mayInstall && t(needsRole);
  return (
    <Panel
      title={title}
      actions={
        <>
          {search}
          <DialogButton
            small
            kind="primary"
            label={t({ en: 'Upload…', zh: '上传…' })}
            title={t({ en: 'Upload', zh: '上传' })}
            blocked={blocked}
          >
            <PluginUpload clusterId={clusterId} />
          </DialogButton>
        </>
      }
    >
      {blocked || files.length === 0 ? (
        <p className="px-4 py-3 text-muted">
          {blocked ||
            t({
              en: 'No plugins, modules or start-up scripts are uploaded.',
              zh: '尚未上传插件、模块或启动脚本。',
            })}
        </p>
      ) : null}
      {files.length > 0 ? (
        <Table stack wide label={title} heads={heads.map((head) => t(head))}>
          {shown.map((file) => (
            <OpeningRow
              key={file.id}
              columns={4}
              title={
                <>
                  {file.name} <span className="font-mono text-xs text-muted">{file.fileName}</span>
                </>
              }
              details={
                <>
                  <p>
                    {t({ en: `Uploaded by ${file.createdBy}`, zh: `由 ${file.createdBy} 上传` })} ·{' '}
                    <Time at={file.createdAt} /> · {formatBytes(file.sizeBytes)}
                  </p>
                  <p className="wrap-anywhere font-mono text-xs text-muted">SHA-256 {file.sha256}</p>
                </>
              }
            >
              <Td>{t(kinds[file.kind])}</Td>
              <Td>{[file.version, file.arch, file.variant].filter(Boolean).join(' · ') || '–'}</Td>
              <Td>
                <div className="flex gap-2">
                  <Button small blocked={blocked} onClick={() => setInstalling(file)}>
                    {t({ en: 'Install…', zh: '安装…' })}
                  </Button>
                  <Button small kind="danger" blocked={blocked} onClick={() => setRemoving(file)}>
                    {t({ en: 'Remove…', zh: '删除…' })}
                  </Button>
                </div>
              </Td>
            </OpeningRow>
          ))}
        </Table>
      ) : null}
      {footer}
      {installing ? (
        <InstallDialog clusterId={clusterId} file={installing} onClose={() => setInstalling(undefined)} />
      ) : null}
      <RemoveDialog
        row={removing}
        remove={({ id }) => post('deletePluginFile', { fileId: id })}
        title={{
          en: `Remove ${removing?.fileName ?? ''} from Deck?`,
          zh: `从 Deck 删除 ${removing?.fileName ?? ''}？`,
        }}
        success={{ en: 'File removed', zh: '文件已删除' }}
        onClose={() => setRemoving(undefined)}
      >
        {t({
          en: 'The hosts keep what is installed. No cluster can install this file any more, and a run that has yet to send it will fail.',
          zh: '主机上已安装的文件不受影响。此后所有集群都无法再安装该文件，尚未分发该文件的任务将失败。',
        })}
      </RemoveDialog>
    </Panel>
  );
}
