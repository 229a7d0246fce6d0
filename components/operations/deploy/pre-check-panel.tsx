'use client';

import type { UseQueryResult } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { post } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { shownError } from '@/components/form/use-request';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FindingList } from '@/components/ui/finding-list';
import { Fold } from '@/components/ui/fold';
import { Panel } from '@/components/ui/panel';
import type { Finding, Severity } from '@/lib/core/findings/finding';
import { mergeFindings } from '@/lib/core/findings/merge-findings';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import type { PreCheckReport } from '@/lib/operations/deploy/pre-check';

interface Props {
  clusterId: string;
  check: UseQueryResult<PreCheckReport>;
}

/** The result of the checks for this specific plan on all hosts, and between the hosts. */
export function PreCheckPanel({ clusterId, check }: Props): ReactNode {
  const t = useT();
  const { error, isFetching: busy } = check;
  const report = error ? undefined : check.data;
  const again = (): void => void check.refetch();
  const all = report?.findings ?? [];
  // A row stands for all hosts with that finding, so its fix applies to each.
  const fixEverywhere = async (row: Finding): Promise<void> => {
    for (const { host, fix, rule } of all)
      if (host && fix && fix === row.fix && rule === row.rule)
        await post('fixDraftHost', { clusterId, address: host, fix });
  };
  const fixing = useAction(fixEverywhere, { done: again });
  const findings = [...mergeFindings(all.filter((f) => f.fix)), ...mergeFindings(all.filter((f) => !f.fix))];
  const of = (severity: Severity): Finding[] => findings.filter((f) => f.severity === severity);
  const errors = of('error').length;
  const shown = [...of('error'), ...of('warning')];
  const notes = of('info');
  const list = (listed: Finding[]): ReactNode => (
    <div className="-mx-4">
      <FindingList findings={listed} busy={fixing.busy || busy} onFix={fixing.run} />
    </div>
  );
  return (
    <Panel
      title={
        <span className="flex items-center gap-2" aria-live="polite">
          {t({ en: 'Host checks', zh: '主机预检' })}
          {busy ? <Badge tone="starting">{t({ en: 'checking', zh: '检查中' })}</Badge> : null}
          {report && !busy ? (
            <Badge tone={errors > 0 ? 'failed' : 'running'}>
              {t(
                errors > 0
                  ? { en: `${errors} to fix`, zh: `${errors} 项需处理` }
                  : { en: 'passed', zh: '通过' },
              )}
            </Badge>
          ) : null}
        </span>
      }
      actions={
        <Button small busy={busy} onClick={again}>
          {t({ en: 'Check again', zh: '重新检查' })}
        </Button>
      }
    >
      <div className="flex flex-col gap-1 px-4 py-2">
        <p className="text-muted">
          {t({
            en: 'Directory, ports, disk space, limits and clock. ',
            zh: '检查目录、端口、磁盘空间、系统限制和时钟。',
          })}
          {report?.tried
            ? t({
                en: `${report.reached} of ${report.tried} connections between hosts succeeded.`,
                zh: `主机间连通性测试 ${report.tried} 次，成功 ${report.reached} 次。`,
              })
            : null}
        </p>
        {report && check.isStale && !busy ? (
          <p className="text-attention">
            {t({ en: 'The draft has changed since this check.', zh: '本次检查之后，草稿已发生变化。' })}
          </p>
        ) : null}
        <ErrorNotice error={error ? shownError(error) : fixing.error} />
        {shown.length > 0 ? list(shown) : null}
        {notes.length > 0 ? (
          <Fold title={t({ en: counted(notes.length, 'note'), zh: `${notes.length} 项提示` })}>
            {list(notes)}
          </Fold>
        ) : null}
      </div>
    </Panel>
  );
}
