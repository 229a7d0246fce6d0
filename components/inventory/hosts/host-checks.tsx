'use client';

import { RefreshCw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { CodeLink } from '@/components/ui/code-link';
import { ErrorNotice } from '@/components/ui/error-notice';
import { SeverityBadge } from '@/components/ui/finding-list';
import { OpeningRow } from '@/components/ui/opening-row';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import type { Finding, Severity } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { useHostCheck } from './use-hosts';

interface Props {
  host: HostRow;
  mayOperate: boolean;
}

const severities: Severity[] = ['error', 'warning', 'info'];

function Evidence({ finding: { seen, why, remedy, rule } }: { finding: Finding }): ReactNode {
  const t = useT();
  return (
    <>
      {seen ? <p className="wrap-anywhere whitespace-pre-line font-mono text-xs text-muted">{seen}</p> : null}
      {why ? <p className="text-muted">{t(why)}</p> : null}
      {remedy ? <p className="whitespace-pre-line">→ {t(remedy)}</p> : null}
      <p className="font-mono text-xs text-muted">
        <CodeLink code={rule} />
      </p>
    </>
  );
}

/** One host's pre-checks, with a button to rerun them and one-click fixes where those are safe. */
export function HostChecks({ host, mayOperate }: Props) {
  const t = useT();
  const checking = useHostCheck('checkHosts');
  const fixing = useAction('fixHost', {
    success: { en: 'Fix applied and host checked again.', zh: '已处理并重新检查。' },
  });
  const title = t({ en: 'Preflight checks', zh: '预检' });
  return (
    <Panel
      title={title}
      actions={
        mayOperate && host.hostKey ? (
          <Button small busy={checking.busy} onClick={() => checking.run({ ids: [host.id] })}>
            <RefreshCw aria-hidden className="size-3.5" />
            {t({ en: 'Check again', zh: '重新检查' })}
          </Button>
        ) : undefined
      }
    >
      <ErrorNotice error={checking.error} />
      <ErrorNotice error={fixing.error} />
      {host.findings.length === 0 ? (
        <p className="p-4 text-muted">
          {host.factsAt
            ? t({ en: 'No issues found.', zh: '没有问题。' })
            : t({ en: 'Not checked yet.', zh: '尚未检查。' })}
        </p>
      ) : (
        <Table label={title} stack>
          <tbody>
            {severities
              .flatMap((severity) => host.findings.filter((finding) => finding.severity === severity))
              .map((finding) => (
                <OpeningRow
                  key={`${finding.rule} ${finding.message.en}`}
                  title={t(finding.message)}
                  columns={3}
                  startsOpen={finding.severity === 'error'}
                  before={
                    <Td>
                      <SeverityBadge severity={finding.severity} />
                    </Td>
                  }
                  details={<Evidence finding={finding} />}
                >
                  <Td>
                    {mayOperate && finding.fix ? (
                      <Button
                        small
                        busy={fixing.busy}
                        onClick={() => finding.fix && fixing.run({ hostId: host.id, fix: finding.fix })}
                      >
                        {t({ en: 'Fix it', zh: '一键处理' })}
                      </Button>
                    ) : null}
                  </Td>
                </OpeningRow>
              ))}
          </tbody>
        </Table>
      )}
    </Panel>
  );
}
