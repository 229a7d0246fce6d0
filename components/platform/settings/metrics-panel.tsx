'use client';

import { useState } from 'react';
import { addressOf } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { Button, buttonClass } from '@/components/ui/button';
import { CopyButton } from '@/components/ui/copy-button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';

export function MetricsPanel({ enabled }: { enabled: boolean }) {
  const t = useT();
  const [token, setToken] = useState<string>();
  const made = useAction('createMetricsToken', { done: setToken });
  const removed = useAction('removeMetricsToken', {
    done: () => setToken(undefined),
    success: { en: '/metrics is off.', zh: '/metrics 已关闭。' },
  });
  const error = made.error ?? removed.error;
  const on = enabled || token !== undefined;
  return (
    <Panel title={t({ en: 'Prometheus', zh: 'Prometheus 监控' })}>
      <div className="flex flex-col gap-3 p-4">
        <p className="max-w-3xl text-muted">
          {on
            ? t({
                en: 'Deck serves its own metrics and those of all nodes at /metrics. Prometheus must send the token that you create here, in an “Authorization: Bearer” header or in the “?token=” URL parameter.',
                zh: 'Deck 通过 /metrics 提供自身及所有节点的指标。Prometheus 须在请求头“Authorization: Bearer”或 URL 参数“?token=”中携带此处生成的令牌。',
              })
            : t({
                en: '/metrics is off. Create a token to turn this endpoint on.',
                zh: '/metrics 未启用。生成令牌后即启用。',
              })}
        </p>
        {token ? (
          <div role="status" className="flex flex-col gap-1">
            <p>
              {t({
                en: 'Copy the new token now. It is shown only once:',
                zh: '请立即复制新令牌，它只显示这一次：',
              })}
            </p>
            <p className="flex items-center gap-1 font-mono text-sm">
              <span data-testid="metrics-token">{token}</span>
              <CopyButton text={token} />
            </p>
          </div>
        ) : null}
        <ErrorNotice error={error} />
        <div className="flex flex-wrap gap-2">
          <Button kind={on ? 'plain' : 'primary'} busy={made.busy} onClick={() => made.run({})}>
            {on
              ? t({ en: 'Create a new token', zh: '重新生成令牌' })
              : t({ en: 'Create a token', zh: '生成令牌' })}
          </Button>
          {on ? (
            <Button kind="plain" busy={removed.busy} onClick={() => removed.run({})}>
              {t({ en: 'Turn off', zh: '关闭' })}
            </Button>
          ) : null}
          <a
            className={buttonClass()}
            href={addressOf('downloadMonitoringFile', { file: 'deck-rules.yml' })}
            download
          >
            {t({ en: 'Download alert rules', zh: '下载告警规则' })}
          </a>
          <a
            className={buttonClass()}
            href={addressOf('downloadMonitoringFile', { file: 'deck-dashboard.json' })}
            download
          >
            {t({ en: 'Download Grafana dashboard', zh: '下载 Grafana 仪表盘' })}
          </a>
        </div>
      </div>
    </Panel>
  );
}
