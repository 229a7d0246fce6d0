'use client';

import { useState } from 'react';
import { addressOf } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { Button, buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { formatBytes } from '@/lib/core/format/units';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import type { BundleView } from '@/lib/health/support/types';
import { TextDialog } from './text-dialog';

interface Props {
  clusterId: string;
  bundle: BundleView;
}

export function BundleContents({ clusterId, bundle }: Props) {
  const t = useT();
  const [shown, setShown] = useState<string>();
  const { run, busy, error } = useAction('deleteSupportBundle');
  const { id: bundleId, state, files, gaps, failure } = bundle;
  const size = formatBytes(files.reduce((sum, { bytes }) => sum + bytes, 0));
  const total = t({ en: `${counted(files.length, 'file')}, ${size}`, zh: `${files.length} 个文件，${size}` });
  const actions = (
    <>
      <Button busy={busy} onClick={() => run({ clusterId, bundleId })}>
        {t({ en: 'Discard', zh: '丢弃' })}
      </Button>
      {state === 'ready' ? (
        <a
          className={buttonClass('primary')}
          href={addressOf('downloadSupportBundle', { clusterId, bundleId })}
          download
        >
          {t({ en: 'Download zip', zh: '下载 zip' })}
        </a>
      ) : null}
    </>
  );
  return (
    <Panel title={t({ en: 'Contents', zh: '诊断包内容' })} actions={actions}>
      <div className="flex flex-col gap-3 p-4">
        {error ? <ErrorNotice error={error} /> : null}
        {failure ? <Notice kind="error" title={t(failure)} /> : null}
        {state === 'collecting' ? (
          <Spinner label={t({ en: `Collecting: ${total}`, zh: `正在收集：${total}` })} />
        ) : null}
        {state === 'ready' ? (
          <>
            <p role="status">
              {total} · <Time at={bundle.from} exact /> – <Time at={bundle.to} exact /> ·{' '}
              {t({ en: 'Available only to you, until', zh: '仅您本人可用，有效期至' })}{' '}
              <Time at={bundle.expiresAt} exact />
            </p>
            <p className="max-w-3xl text-muted">
              {t({
                en: 'Read the files before you share them. Secrets that Deck knows or recognises appear as ***. Addresses, user names, table names and data in log messages remain.',
                zh: '分享前请检查文件内容。Deck 已知或能识别的机密信息显示为 ***，地址、用户名、表名及日志中的业务数据仍会保留。',
              })}
            </p>
          </>
        ) : null}
        {gaps.length > 0 ? (
          <Notice kind="warning" title={t({ en: 'Missing or cut', zh: '缺失或截断的内容' })}>
            <ul className="wrap-anywhere flex flex-col gap-1">
              {[...groupBy(gaps, ({ reason }) => t(reason))].map(([reason, same]) => (
                <li key={reason}>
                  <div className="font-mono text-sm">{same.map(({ path }) => path).join(', ')}</div>
                  {reason}
                </li>
              ))}
            </ul>
          </Notice>
        ) : null}
      </div>
      {state === 'ready' ? (
        <div className="max-h-96 overflow-y-auto">
          <Table
            label={t({ en: 'Files', zh: '文件' })}
            heads={[t({ en: 'File', zh: '文件' }), t({ en: 'Size', zh: '大小' })]}
          >
            {files.map(({ path, bytes }) => (
              <tr key={path}>
                <Td>
                  <button
                    type="button"
                    className="wrap-anywhere text-left font-mono text-sm text-accent underline"
                    onClick={() => setShown(path)}
                  >
                    {path}
                  </button>
                </Td>
                <Td className="whitespace-nowrap">{formatBytes(bytes)}</Td>
              </tr>
            ))}
          </Table>
        </div>
      ) : null}
      {shown ? (
        <TextDialog
          title={shown}
          request="getBundlePage"
          input={{ clusterId, bundleId, path: shown }}
          onClose={() => setShown(undefined)}
        />
      ) : null}
    </Panel>
  );
}
