'use client';

import { type ReactNode, useState } from 'react';
import { shownError, useRequest } from '@/components/form/use-request';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { CopyButton } from '@/components/ui/copy-button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Radios } from '@/components/ui/radios';
import { useShortList } from '@/components/ui/short-list';
import { Spinner } from '@/components/ui/spinner';
import type { ClientNode } from '@/lib/core/clients/snippets';
import {
  CLIENT_ACCOUNT,
  CLIENT_LANGUAGES,
  type ClientLanguage,
  clientLanguages,
} from '@/lib/core/clients/words';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

const WORDS = Object.fromEntries(
  clientLanguages.map((each) => [each, { en: CLIENT_LANGUAGES[each], zh: CLIENT_LANGUAGES[each] }]),
) as Record<ClientLanguage, Text>;

function Addresses({ nodes }: { nodes: ClientNode[] }): ReactNode {
  const t = useT();
  const { shown, footer } = useShortList(nodes, { size: 6 });
  return (
    <div>
      <ul aria-label={t({ en: 'Addresses for clients', zh: '客户端使用的地址' })}>
        {shown.map(({ alias, address, otherAddresses, https }) => (
          <li key={alias} className="wrap-anywhere flex flex-wrap items-center gap-x-2 text-sm">
            <code>{address}</code>
            <CopyButton
              text={address}
              label={t({ en: `Copy the address of ${alias}`, zh: `复制 ${alias} 的地址` })}
            />
            <span>{alias}</span>
            {https ? <Badge tone="plain">HTTPS</Badge> : null}
            {otherAddresses.length > 0 ? (
              <span className="text-muted">
                {t({ en: 'also ', zh: '也可使用 ' })}
                <code>{otherAddresses.join(', ')}</code>
              </span>
            ) : null}
          </li>
        ))}
      </ul>
      {footer}
    </div>
  );
}

/** The addresses that clients use, and a program in each language. */
export default function ConnectPanel({ clusterId }: { clusterId: string }): ReactNode {
  const t = useT();
  const { data, error, refetch } = useRequest('getConnectDetails', { clusterId });
  const [language, setLanguage] = useState<ClientLanguage>('python');
  if (error)
    return (
      <div className="flex flex-col items-start gap-2">
        <ErrorNotice error={shownError(error)} />
        <Button onClick={() => refetch()}>{t({ en: 'Try again', zh: '重试' })}</Button>
      </div>
    );
  if (!data) return <Spinner />;
  const code = data.code[language];
  if (!code)
    return t({
      en: 'This cluster has no data or compute node. Add one first.',
      zh: '该集群没有数据节点或计算节点，请先添加。',
    });
  return (
    <div className="flex flex-col gap-3">
      <Addresses nodes={data.nodes} />
      <div className="flex flex-wrap items-center justify-between gap-2">
        <fieldset className="flex flex-wrap gap-x-4 gap-y-1">
          <legend className="sr-only">{t({ en: 'Client code', zh: '客户端代码' })}</legend>
          <Radios name="client-language" words={WORDS} value={language} onChange={setLanguage} />
        </fieldset>
        <CopyButton prominent text={code} label={t({ en: 'Copy the code', zh: '复制代码' })} />
      </div>
      <pre className="wrap-anywhere whitespace-pre-wrap rounded bg-raised p-2 font-mono text-xs">{code}</pre>
      <p className="text-sm text-muted">{t(CLIENT_ACCOUNT)}</p>
    </div>
  );
}
