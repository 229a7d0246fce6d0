'use client';

import { Plus } from 'lucide-react';
import { useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import type { Action } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { EmptyState, Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import type { LogPattern, PatternInput } from '@/lib/alerts/observe/logs/log-patterns';
import { useT } from '@/lib/core/i18n/client';
import { EnabledBadge, SeverityBadge } from './alert-cells';
import { type ClusterNodes, LogPatternForm } from './log-pattern-form';

interface Props {
  patterns: LogPattern[];
  clusters: ClusterNodes[];
  mayEdit: boolean;
  save: Action<PatternInput, void>;
  remove: Action<{ id: string }, void>;
}

/** The patterns that new lines in node logs are matched against. */
export function LogPatterns({ patterns, clusters, mayEdit, save, remove }: Props) {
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
    { en: 'Text', zh: '内容' },
    { en: 'Scope', zh: '范围' },
    { en: 'State', zh: '状态' },
    { en: 'Severity', zh: '级别' },
    ...(mayEdit ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  return (
    <Panel title={title} actions={add}>
      {patterns.length === 0 ? (
        <EmptyState title={t({ en: 'Logs are not being scanned', zh: '未监控日志' })}>
          {t({
            en: 'Add a pattern to get an alert when a node writes matching text to its log.',
            zh: '添加要监控的内容后，节点日志中一旦出现匹配的文本，Deck 就会产生告警。',
          })}
        </EmptyState>
      ) : (
        <Table wide label={title} heads={heads.map(t)}>
          {patterns.map((pattern) => (
            <tr key={pattern.id}>
              <PatternCells pattern={pattern} />
              {mayEdit ? (
                <Td>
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
            </tr>
          ))}
        </Table>
      )}
      <Dialog open={editing !== undefined} onClose={close} title={title}>
        {editing ? (
          <LogPatternForm
            {...(editing !== 'new' && { pattern: editing })}
            clusters={clusters}
            save={save}
            done={close}
          />
        ) : null}
      </Dialog>
      <RemoveDialog
        row={removing}
        remove={remove}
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

function PatternCells({ pattern }: { pattern: LogPattern }) {
  const t = useT();
  const { name, text, isRegex, clusterName, nodes, enabled, severity } = pattern;
  return (
    <>
      <Td className="font-medium">{t(name)}</Td>
      <Td className="max-w-md">
        <span className="break-all font-mono text-[13px]">{text}</span>
        {isRegex ? (
          <p className="text-[12px] text-muted">{t({ en: 'regular expression', zh: '正则表达式' })}</p>
        ) : null}
      </Td>
      <Td>
        {clusterName ?? t({ en: 'all clusters', zh: '所有集群' })}
        {nodes.length > 0 ? <p className="text-[13px] text-muted">{nodes.join(', ')}</p> : null}
      </Td>
      <Td>
        <EnabledBadge enabled={enabled} />
      </Td>
      <Td>
        <SeverityBadge severity={severity} />
        {pattern.escalates ? (
          <p
            className="whitespace-nowrap text-[12px] text-muted"
            title={t({
              en: 'Fewer than 3 lines in 5 minutes are a warning.',
              zh: '5 分钟内不足 3 行时为警告。',
            })}
          >
            {t({ en: 'if repeated', zh: '反复出现时' })}
          </p>
        ) : null}
      </Td>
    </>
  );
}
