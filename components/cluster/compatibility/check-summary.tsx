'use client';

import type { ReactNode } from 'react';
import { addressOf } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { Button, buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import type { CompatibilityReport } from '@/lib/cluster/compatibility/report';
import type { Finding } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { holdsData } from '@/lib/core/topology/roles';

interface Props {
  clusterId: string;
  last: Omit<CompatibilityReport, 'functions'> | undefined;
  verdict: Text | undefined;
  hasReport: boolean;
  warnings: Finding[];
  mayCheck: boolean;
  /** The details, as lines that open. */
  children: ReactNode;
}

/** The result of the last check, with the buttons to repeat and download it. */
export function CheckSummary({ clusterId, last, verdict, hasReport, warnings, mayCheck, children }: Props) {
  const t = useT();
  const { run, busy, error } = useAction('createCompatibilityReport', {
    success: { en: 'Check finished.', zh: '检查完成。' },
  });
  const actions = (
    <>
      {hasReport ? (
        <a
          className={buttonClass('plain', true)}
          href={addressOf('downloadCompatibility', { clusterId })}
          download
          title={t({
            en: 'The report contains no passwords, addresses or table data.',
            zh: '报告不含密码、地址和表数据。',
          })}
        >
          {t({ en: 'Download report', zh: '下载报告' })}
        </a>
      ) : null}
      {mayCheck ? (
        <Button small kind="primary" busy={busy} onClick={() => run({ clusterId })}>
          {t({ en: 'Check now', zh: '立即检查' })}
        </Button>
      ) : null}
    </>
  );
  return (
    <Panel title={t({ en: 'Compatibility check', zh: '兼容性检查' })} actions={actions}>
      <div className="flex flex-col gap-2 px-4 py-3">
        {verdict ? <p className="font-semibold text-base">{t(verdict)}</p> : null}
        {last ? (
          <p className="text-sm text-muted">
            {t({ en: 'Last checked: ', zh: '上次检查：' })}
            <Time at={last.checkedAt} />
            {last.nodes.map(({ alias, version }) => (
              <span key={alias} className="ml-3 font-mono text-sm">
                {alias} {version}
              </span>
            ))}
          </p>
        ) : (
          <p>
            {t({
              en: 'Deck has not yet checked whether it is compatible with this cluster. An operator can start the check. The cluster must be running.',
              zh: '此集群尚未检查。操作员可以执行检查，集群须处于运行状态。',
            })}
          </p>
        )}
        {last && !last.nodes.some(holdsData) ? (
          <Notice>
            {t({
              en: 'No data node responded, so some features were not checked. Start a data node and check again.',
              zh: '没有数据节点应答，部分功能未检查。请启动数据节点后重新检查。',
            })}
          </Notice>
        ) : null}
        {warnings.map(({ message }) => (
          <Notice key={message.en} kind="warning">
            {t(message)}
          </Notice>
        ))}
        <ErrorNotice error={error} />
      </div>
      <div className="divide-y divide-line border-line border-t empty:hidden">{children}</div>
    </Panel>
  );
}
