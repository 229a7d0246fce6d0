'use client';

import { useMemo } from 'react';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { OpeningRow } from '@/components/ui/opening-row';
import { EmptyState } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import type { NodePlugins } from '@/lib/cluster/plugins/view';
import { useT } from '@/lib/core/i18n/client';
import { rowsOf } from '@/lib/operations/plugins/rows';

const heads = [
  { en: 'Plugin and nodes', zh: '插件及节点' },
  { en: 'Installed', zh: '已安装' },
  { en: 'Loaded', zh: '已加载' },
  { en: 'Preloaded', zh: '预加载' },
  { en: 'Version fits', zh: '版本匹配' },
];

interface Props {
  nodes: NodePlugins[];
  onPreload: ((name: string) => void) | undefined;
}

export function PluginTable({ nodes, onPreload }: Props) {
  const t = useT();
  const rows = useMemo(() => rowsOf(nodes), [nodes]);
  const { shown, search, footer } = useShortList(rows, {
    size: 10,
    search: {
      label: t({ en: 'Search plugins', zh: '搜索插件' }),
      textOf: ({ name, aliases }) => `${name} ${aliases.join(' ')}`,
    },
  });
  if (rows.length === 0)
    return (
      <EmptyState title={t({ en: 'No plugins found', zh: '未发现插件' })}>
        {t({ en: 'To add one, upload its zip and install it.', zh: '如需添加插件，请上传其 zip 包后安装。' })}
      </EmptyState>
    );
  return (
    <>
      {search ? <div className="flex px-4 py-2">{search}</div> : null}
      <Table
        stack
        wide
        label={t({ en: 'Plugins by node', zh: '各节点的插件' })}
        heads={[...heads, ...(onPreload ? [{ en: 'Actions', zh: '操作' }] : [])].map((head) => t(head))}
      >
        {shown.map(({ name, aliases, path, cells, canPreload }) => (
          <OpeningRow
            key={`${name} ${path} ${aliases[0]}`}
            columns={heads.length + (onPreload ? 1 : 0)}
            title={
              <>
                <span className="font-medium">{name}</span>{' '}
                <span className="text-muted">
                  {aliases.length === nodes.length && nodes.length > 1
                    ? t({ en: 'all nodes', zh: '全部节点' })
                    : aliases.join(', ')}
                </span>
              </>
            }
            details={
              <>
                <p>{t({ en: `Nodes: ${aliases.join(', ')}`, zh: `节点：${aliases.join('、')}` })}</p>
                {path ? <p className="font-mono text-xs">{path}</p> : null}
                <p className="text-muted">
                  {t({
                    en: 'A plugin fits if its first three version numbers equal the server’s. A plugin that was loaded by hand is gone after a restart, and a node whose scheduled jobs need it does not start.',
                    zh: '插件版本号的前三位须与 server 一致。手动加载的插件在重启后失效；若定时作业依赖该插件，节点将无法启动。',
                  })}
                </p>
              </>
            }
          >
            {Object.entries(cells).map(([column, cell]) => (
              <Td key={column}>{cell.tone ? <Badge tone={cell.tone}>{t(cell)}</Badge> : t(cell)}</Td>
            ))}
            {onPreload ? (
              <Td>
                {canPreload ? (
                  <Button small onClick={() => onPreload(name)}>
                    {t({ en: 'Preload…', zh: '预加载…' })}
                  </Button>
                ) : null}
              </Td>
            ) : null}
          </OpeningRow>
        ))}
      </Table>
      {footer}
    </>
  );
}
