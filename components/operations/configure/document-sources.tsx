'use client';

import { RefreshCw } from 'lucide-react';
import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import type { CurrentDocument } from '@/lib/core/config/document';
import { useT } from '@/lib/core/i18n/client';
import { useConfig } from './config-provider';

const encodings = { gb18030: 'GBK', mixed: 'UTF-8 + GBK', 'utf-16le': 'UTF-16', 'utf-16be': 'UTF-16' };

/** A form's toolbar. It says where the files were read from, and which files could not be read and why. Those cannot be edited. */
export function DocumentSources({
  documents,
  children,
}: {
  documents: CurrentDocument[];
  children: ReactNode;
}) {
  const t = useT();
  const { loading, refetch, failed, mayEdit } = useConfig();
  const troubled = documents.filter((d) => d.problem || d.source === 'stored');
  const unusual = documents.filter((d) => d.source === 'stored' || (d.encoding ?? 'utf-8') !== 'utf-8');
  const source = troubled.length === 0 ? documents[0]?.source : undefined;
  const hidden = documents.some((d) => d.hidden);
  return (
    <div className="flex flex-col gap-2">
      <ErrorNotice error={failed} />
      {mayEdit ? null : (
        <Notice>
          {t({
            en: 'You can view the configuration, but you need the operator role to change it.',
            zh: '您的角色可以查看配置；修改需要操作员角色。',
          })}
          {hidden
            ? t({ en: ' Values of passwords and tokens are hidden.', zh: '密码与令牌的取值已隐藏。' })
            : null}
        </Notice>
      )}
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2 text-sm">
        {children}
        <span className="ml-auto flex items-center gap-1 text-muted">
          <span className="max-lg:hidden">
            {source === 'group' ? t({ en: 'from the Raft group', zh: '来自 Raft 组' }) : null}
            {source === 'file' ? t({ en: 'from the host', zh: '来自主机文件' }) : null}
          </span>
          <Button small kind="quiet" busy={loading} onClick={refetch}>
            <RefreshCw aria-hidden className="size-3.5" />
            {t({ en: 'Reload', zh: '重新读取' })}
          </Button>
        </span>
      </div>
      <div className="flex flex-wrap gap-x-4 gap-y-1 text-sm empty:hidden">
        {unusual.map((d) => (
          <span key={d.key} className="flex items-center gap-1.5">
            <span className="font-mono">{d.key}</span>
            {d.source === 'stored' ? (
              <Badge tone="attention">{t({ en: 'last saved copy', zh: '上次保存的内容' })}</Badge>
            ) : null}
            {d.encoding && d.encoding !== 'utf-8' ? <Badge>{encodings[d.encoding]}</Badge> : null}
          </span>
        ))}
      </div>
      {troubled.length > 0 ? (
        <Notice
          kind="warning"
          title={
            troubled.some((d) => d.source === 'stored')
              ? t({
                  en: 'Deck could not read some config files, so you cannot edit them. Files marked “last saved copy” show the content that Deck last read.',
                  zh: '部分配置文件无法读取，暂不能编辑，统一编辑时也会跳过。标为“上次保存的内容”的文件显示的是 Deck 上次读取到的内容。',
                })
              : undefined
          }
        >
          <ul>
            {troubled.map((d) => (
              <li key={d.key}>
                <span className="font-mono text-sm">{d.key}</span>
                {d.problem ? `: ${t(d.problem)}` : null}
              </li>
            ))}
          </ul>
        </Notice>
      ) : null}
    </div>
  );
}
