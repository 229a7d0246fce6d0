'use client';

import { Plus } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { OpeningRow } from '@/components/ui/opening-row';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import type { LogPattern } from '@/lib/alerts/observe/logs/log-patterns';
import { useT } from '@/lib/core/i18n/client';
import { EnabledBadge } from './alert-cells';
import { type ClusterNodes, LogPatternForm } from './log-pattern-form';
import { RuleSeverity } from './rule-line';

interface Props {
  patterns: LogPattern[];
  clusters: ClusterNodes[];
  mayEdit: boolean;
}

/** The patterns that new lines in node logs are matched against. */
export function LogPatterns({ patterns, clusters, mayEdit }: Props) {
  const t = useT();
  const [editing, setEditing] = useState<LogPattern | 'new'>();
  const [removing, setRemoving] = useState<LogPattern>();
  const close = () => setEditing(undefined);
  const add = mayEdit ? (
    <Button small onClick={() => setEditing('new')}>
      <Plus aria-hidden className="size-4" />
      {t({ en: 'Add pattern', zh: '添加内容' })}
    </Button>
  ) : undefined;
  const title = t({ en: 'Log patterns', zh: '日志监控内容' });
  const heads = [
    { en: 'Name', zh: '名称' },
    { en: 'Severity', zh: '级别' },
    { en: 'Scope', zh: '范围' },
    ...(mayEdit ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  const { shown, search, footer } = useShortList(patterns, {
    size: 8,
    search: {
      label: t({ en: 'Search patterns', zh: '搜索监控内容' }),
      textOf: ({ name, text, clusterName = '' }) => `${t(name)} ${text} ${clusterName}`,
    },
  });
  return (
    <Panel
      title={title}
      actions={
        <>
          {search}
          {add}
        </>
      }
    >
      {patterns.length === 0 ? (
        <EmptyState title={t({ en: 'Logs are not being scanned', zh: '未监控日志' })}>
          {t({
            en: 'Add a pattern to get an alert when a node writes matching text to its log.',
            zh: '添加要监控的内容后，节点日志中一旦出现匹配的文本，Deck 就会产生告警。',
          })}
        </EmptyState>
      ) : (
        <Table stack label={title} heads={heads.map(t)}>
          {shown.map((pattern) => (
            <PatternRow key={pattern.id} pattern={pattern} columns={heads.length}>
              {mayEdit ? (
                <Td className="py-0.5!">
                  <div className="flex gap-2">
                    <Button small onClick={() => setEditing(pattern)}>
                      {t({ en: 'Edit', zh: '编辑' })}
                    </Button>
                    <Button small onClick={() => setRemoving(pattern)}>
                      {t({ en: 'Remove', zh: '删除' })}
                    </Button>
                  </div>
                </Td>
              ) : null}
            </PatternRow>
          ))}
        </Table>
      )}
      {footer}
      <Dialog open={editing !== undefined} onClose={close} title={title}>
        {editing ? (
          <LogPatternForm
            pattern={
              editing === 'new' ? undefined : (patterns.find(({ id }) => id === editing.id) ?? editing)
            }
            clusters={clusters}
            done={close}
          />
        ) : null}
      </Dialog>
      <RemoveDialog
        row={removing}
        remove={({ id }) => post('deleteLogPattern', { patternId: id })}
        title={{ en: 'Remove pattern', zh: '删除监控内容' }}
        success={{ en: 'Pattern removed.', zh: '监控内容已删除。' }}
        onClose={() => setRemoving(undefined)}
      >
        {t({
          en: `Deck will stop scanning logs for “${removing?.name.en}” and clear the open alerts for that pattern.`,
          zh: `将不再监控“${removing?.name.zh}”，其当前告警会被解除。`,
        })}
      </RemoveDialog>
    </Panel>
  );
}

interface RowProps {
  pattern: LogPattern;
  columns: number;
  /** The cell with the buttons. */
  children: ReactNode;
}

function PatternRow({ pattern, columns, children }: RowProps): ReactNode {
  const t = useT();
  const { name, text, isRegex, clusterName, nodes, enabled, severity, escalates } = pattern;
  return (
    <OpeningRow
      columns={columns}
      title={t(name)}
      details={
        <>
          <p>
            <span className="text-muted">
              {t(
                isRegex ? { en: 'Regular expression: ', zh: '正则表达式：' } : { en: 'Text: ', zh: '内容：' },
              )}
            </span>
            <span className="break-all font-mono text-sm">{text}</span>
          </p>
          {nodes.length > 0 ? <p>{t({ en: 'Nodes: ', zh: '节点：' }) + nodes.join(', ')}</p> : null}
          {escalates ? (
            <p>
              {t({ en: 'Fewer than 3 lines in 5 minutes are a warning.', zh: '5 分钟内不足 3 行时为警告。' })}
            </p>
          ) : null}
        </>
      }
    >
      <Td>
        {enabled ? <RuleSeverity severity={severity} /> : <EnabledBadge enabled={false} />}
        {enabled && escalates ? (
          <span className="text-sm text-muted"> {t({ en: 'if repeated', zh: '反复出现时' })}</span>
        ) : null}
      </Td>
      <Td>
        <div className="max-w-32 truncate">{clusterName ?? t({ en: 'all clusters', zh: '所有集群' })}</div>
      </Td>
      {children}
    </OpeningRow>
  );
}
