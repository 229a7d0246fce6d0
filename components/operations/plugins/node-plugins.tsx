'use client';

import { RefreshCw } from 'lucide-react';
import { useState } from 'react';
import { shownError, unanswered } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { lazily } from '@/components/ui/lazily';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import { Time } from '@/components/ui/time';
import { aliasesOf } from '@/lib/cluster/plugins/states';
import type { NodePlugins } from '@/lib/cluster/plugins/view';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';
import { PluginTable } from './plugin-table';
import { usePlugins } from './use-plugins';

const PreloadDialog = lazily(async () => ({ default: (await import('./preload-dialog')).PreloadDialog }));

const problems = [
  ['filesProblem', { en: 'Installed plugins not checked on: ', zh: '未能检查已安装的插件：' }],
  ['loadedProblem', { en: 'Loaded plugins not checked on: ', zh: '未能检查已加载的插件：' }],
  ['configProblem', { en: 'Configuration not checked on: ', zh: '未能读取配置：' }],
] as const;

function Unreadable({ nodes }: { nodes: NodePlugins[] }) {
  const t = useT();
  return problems.map(([field, title]) => {
    const own = nodes.flatMap(({ alias, [field]: why }) => (why ? [{ alias, why: t(why) }] : []));
    return own.length > 0 ? (
      <Notice key={field} kind="warning" title={t(title) + aliasesOf(own)}>
        {[...groupBy(own, ({ why }) => why).keys()].slice(0, 3).map((why) => (
          <p key={why}>{why}</p>
        ))}
      </Notice>
    ) : null;
  });
}

/** The plugins of all nodes, and what Deck could not read. */
export function NodePluginsPanel({ clusterId, mayOperate }: { clusterId: string; mayOperate: boolean }) {
  const t = useT();
  const [preloading, setPreloading] = useState<string>();
  const { data: last, error, isFetching, refetch } = usePlugins(clusterId);
  const data = error ? undefined : last;
  return (
    <Panel
      title={t({ en: 'Plugins', zh: '插件' })}
      actions={
        <>
          {data ? (
            <span className="text-sm text-muted">
              {t({ en: 'Checked ', zh: '检查时间：' })}
              <Time at={data.at} />
            </span>
          ) : null}
          <Button small busy={isFetching} onClick={() => refetch()}>
            <RefreshCw aria-hidden className="size-3.5" />
            {t({ en: 'Refresh', zh: '刷新' })}
          </Button>
        </>
      }
    >
      <div className="flex flex-col gap-2 px-4 py-2 empty:hidden">
        {error ? <ErrorNotice error={shownError(error, unanswered)} /> : null}
        {!data && isFetching ? (
          <Spinner label={t({ en: 'Checking nodes and hosts…', zh: '正在查询节点和主机…' })} />
        ) : null}
        {data ? <Unreadable nodes={data.nodes} /> : null}
      </div>
      {data ? <PluginTable nodes={data.nodes} onPreload={mayOperate ? setPreloading : undefined} /> : null}
      {preloading ? (
        <PreloadDialog clusterId={clusterId} name={preloading} onClose={() => setPreloading(undefined)} />
      ) : null}
    </Panel>
  );
}
