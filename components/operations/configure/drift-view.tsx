'use client';

import { RefreshCw } from 'lucide-react';
import { useAction } from '@/components/form/use-action';
import { shownError, useRequest } from '@/components/form/use-request';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FindingList } from '@/components/ui/finding-list';
import { Notice } from '@/components/ui/notice';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Spinner } from '@/components/ui/spinner';
import { useWhen } from '@/components/ui/time';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { useConfig } from './config-provider';
import { DocumentDrift } from './document-drift';
import { DriftTable } from './drift-table';
import { OverrideNotice } from './override-notice';

/** Compares the stored configuration, the Raft group and the files side by side. */
export function DriftView() {
  const t = useT();
  const when = useWhen();
  const { clusterId, mayEdit, view } = useConfig();
  const capabilities = useCapabilities();
  const { data, error } = useRequest('getDrift', { clusterId });
  const checking = useAction('checkDrift');
  const failed = checking.error ?? (error ? shownError(error) : undefined);
  const open = data?.items.filter((item) => !item.ignored) ?? [];
  // With a single file, a problem means that nothing was compared.
  const isUnread = !capabilities.controllers && Boolean(data?.problems.length);
  const ignored = data?.items.filter((item) => item.ignored) ?? [];
  const byFile = [...groupBy(open, ({ key }) => key)];
  const files = useShortList(byFile, { size: 3 });
  return (
    <div className="flex flex-col gap-4">
      <div className="flex flex-wrap items-center gap-3">
        {/* Placed before the text, whose width changes when the report arrives, so that the button does not move under the pointer. */}
        {mayEdit ? (
          <Button small busy={checking.busy} onClick={() => checking.run({ clusterId })}>
            <RefreshCw aria-hidden className="size-3.5" />
            {t({ en: 'Check now', zh: '立即比对' })}
          </Button>
        ) : null}
        <p className="text-muted">
          {data?.checkedAt
            ? t({
                en: `Last checked: ${when.time(data.checkedAt)}.`,
                zh: `上次比对：${when.time(data.checkedAt)}。`,
              })
            : t({ en: 'Not checked yet.', zh: '尚未比对。' })}
        </p>
      </div>
      <ErrorNotice error={failed} />
      {data && data.problems.length > 0 ? (
        <Notice
          kind="warning"
          title={t({ en: 'Some config files could not be compared', zh: '部分配置文件无法比对' })}
        >
          <ul>
            {data.problems.map((problem) => (
              <li key={problem.en}>{t(problem)}</li>
            ))}
          </ul>
        </Notice>
      ) : null}
      {data?.images ? <FindingList findings={data.images} /> : null}
      <OverrideNotice overrides={view?.overrides ?? []} />
      {!data && !failed ? <Spinner label={t({ en: 'Loading…', zh: '正在读取…' })} /> : null}
      {data?.checkedAt && open.length === 0 && !isUnread && !data.images ? (
        <Panel>
          <EmptyState title={<span className="text-running">{t({ en: 'No drift', zh: '没有漂移' })}</span>}>
            {capabilities.controllers
              ? t({
                  en: 'Deck, the controllers and the files on the hosts all have the same configuration.',
                  zh: 'Deck 保存的配置、Raft 组持有的配置与各主机上的文件一致。',
                })
              : t({
                  en: 'Deck’s copy matches dolphindb.cfg on the host.',
                  zh: 'Deck 保存的配置与主机上的 dolphindb.cfg 一致。',
                })}
          </EmptyState>
        </Panel>
      ) : null}
      {open.length > 0 ? (
        <p className="font-semibold text-lg">
          {t({
            en: `${counted(open.length, 'entry', 'entries')} in ${counted(byFile.length, 'file')} ${open.length === 1 ? 'differs' : 'differ'} from Deck’s copy.`,
            zh: `${byFile.length} 个文件中有 ${open.length} 项与 Deck 保存的配置不一致。`,
          })}
        </p>
      ) : null}
      {files.shown.map(([key, items]) => (
        <DocumentDrift key={key} documentKey={key} items={items} />
      ))}
      {files.footer}
      {ignored.length > 0 ? (
        <details>
          <summary>{t({ en: `${ignored.length} ignored`, zh: `已忽略 ${ignored.length} 项` })}</summary>
          <div className="flex flex-col gap-3 pt-2">
            {[...groupBy(ignored, ({ key }) => key)].map(([key, items]) => (
              <Panel key={key} title={<span className="font-mono text-sm">{key}</span>}>
                <DriftTable items={items} />
              </Panel>
            ))}
          </div>
        </details>
      ) : null}
    </div>
  );
}
