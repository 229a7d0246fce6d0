'use client';

import { useRequest } from '@/components/form/use-request';
import { Notice } from '@/components/ui/notice';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import { syslogAdvice } from '@/lib/platform/syslog/advice';
import type { ForwardingView } from '@/lib/platform/syslog/schemas';

const states = {
  info: { en: 'Forwarding is off.', zh: '转发已关闭。' },
  ok: { en: 'Forwarding is on.', zh: '转发已开启。' },
  error: {
    en: 'Deck cannot deliver audit entries and keeps retrying.',
    zh: 'Deck 无法发送审计记录，正在持续重试。',
  },
};

/** Whether forwarding works and how many entries wait, refreshed every few seconds. */
export function SyslogState({ first }: { first: ForwardingView }) {
  const t = useT();
  const view = useRequest('readForwardingState', {}, { refetchInterval: 5000, gcTime: 0 }).data ?? first;
  const { enabled, lastError, backlog, oldestAt, lastSentAt } = view;
  const kind = enabled ? (lastError ? 'error' : 'ok') : 'info';
  const advice = kind === 'error' && syslogAdvice(lastError ?? '');
  return (
    <Notice kind={kind} title={t(states[kind])}>
      <p>
        {t({ en: 'Syslog server: ', zh: 'Syslog 服务器：' })}
        <code className="wrap-anywhere text-sm">
          {view.host}:{view.port}
        </code>
        {t(view.tls ? { en: ', with TLS', zh: '，使用 TLS' } : { en: ', without TLS', zh: '，未使用 TLS' })}
      </p>
      {kind === 'error' ? <p className="break-all font-mono text-sm">{lastError}</p> : null}
      {advice ? <p>{t(advice)}</p> : null}
      <p>{t({ en: `Entries waiting: ${backlog}`, zh: `待发送记录：${backlog} 条` })}</p>
      {oldestAt ? (
        <p>
          {t({ en: 'Oldest waiting entry: ', zh: '最早的待发送记录：' })}
          <Time at={oldestAt} />
        </p>
      ) : null}
      {lastSentAt ? (
        <p>
          {t({ en: 'Last delivery: ', zh: '最近一次送达：' })}
          <Time at={lastSentAt} />
        </p>
      ) : null}
    </Notice>
  );
}
