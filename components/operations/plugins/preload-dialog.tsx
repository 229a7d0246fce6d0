'use client';

import { useQuery } from '@tanstack/react-query';
import { read } from '@/components/form/requests';
import { shownError } from '@/components/form/use-request';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { DiffView } from '@/components/ui/diff-view';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { Spinner } from '@/components/ui/spinner';
import { preloadChange } from '@/lib/cluster/plugins/preload';
import { aliasesOf } from '@/lib/cluster/plugins/states';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  clusterId: string;
  name: string;
  onClose: () => void;
}

/** Adds a plugin to preloadModules, as an ordinary change of the configuration. */
export function PreloadDialog({ clusterId, name, onClose }: Props) {
  const t = useT();
  // Read once, when the dialog opens: scripts may have changed since the table was read, and a review must stay as it is.
  const { data: change, error } = useQuery({
    queryKey: ['preload', { clusterId, name }],
    async queryFn({ signal }) {
      const [config, { nodes }] = await Promise.all([
        read('getConfig', { clusterId }, signal),
        read('getPlugins', { clusterId }, signal),
      ]);
      return preloadChange(name, nodes, config);
    },
    retry: 0,
    gcTime: 0,
    refetchOnReconnect: false,
  });
  const { documents = [], added = [], skipped = [] } = change ?? {};
  const title = t({ en: `Preload ${name}`, zh: `预加载 ${name}` });
  return (
    <OperationDialog
      kind="configure"
      input={documents.length > 0 ? { clusterId, documents, note: '', restart: 'later' } : undefined}
      note={title}
      title={title}
      verb={{ en: 'Add to preloadModules', zh: '加入 preloadModules' }}
      onClose={onClose}
      form={
        <>
          {error ? <ErrorNotice error={shownError(error)} /> : null}
          {change || error ? null : (
            <Spinner label={t({ en: 'Reading the configuration…', zh: '正在读取配置…' })} />
          )}
          {change ? (
            <p>
              {added.length > 0
                ? t({
                    en: `These nodes will load the plugin from their next start: ${aliasesOf(added)}. No node is restarted now.`,
                    zh: `以下节点将从下次启动起加载该插件：${aliasesOf(added)}。本次不会重启节点。`,
                  })
                : t({
                    en: 'There is no node to which Deck can safely add it. You can still edit preloadModules on the Config page.',
                    zh: '没有可以安全添加的节点。您仍可在“配置”页自行修改 preloadModules。',
                  })}
            </p>
          ) : null}
          {[...groupBy(skipped, ({ why }) => t(why))].map(([why, nodes]) => (
            <Notice
              key={why}
              kind="warning"
              title={t({ en: 'Left out: ', zh: '已跳过：' }) + aliasesOf(nodes)}
            >
              {why}
            </Notice>
          ))}
        </>
      }
    >
      {({ diffs }) =>
        diffs.map(({ key, lines }) => (
          <div key={key}>
            <p className="font-mono text-sm">{key}</p>
            {/* The lines around the change may hold secrets. */}
            <DiffView lines={lines.filter(({ op }) => op === 'add' || op === 'remove')} label={key} />
          </div>
        ))
      }
    </OperationDialog>
  );
}
