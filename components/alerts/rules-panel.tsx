'use client';

import { type ReactNode, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table } from '@/components/ui/table';
import type { RuleRow } from '@/lib/alerts/rules/rules';
import { useT } from '@/lib/core/i18n/client';
import { RuleForm } from './rule-form';
import { RuleLine } from './rule-line';
import { useRules } from './rule-texts';
import { type ThresholdChoices, ThresholdForm } from './threshold-form';

interface Props extends ThresholdChoices {
  rules: RuleRow[];
  mayEdit: boolean;
}

export function RulesPanel({ rules, mayEdit, ...choices }: Props) {
  const t = useT();
  const kinds = useRules();
  const [editedKind, setEditing] = useState<RuleRow['kind']>();
  const [limitedKind, setLimiting] = useState<RuleRow['kind']>();
  const editing = rules.find(({ kind }) => kind === editedKind);
  const limiting = rules.find(({ kind }) => kind === limitedKind);
  const taking = useAction('resetAlertRule', {
    success: { en: 'The rule was reset to its defaults.', zh: '已恢复默认值。' },
  });
  const heads = [
    { en: 'Rule', zh: '规则' },
    { en: 'Severity', zh: '级别' },
    { en: 'Limit', zh: '阈值' },
    { en: 'Changed by', zh: '修改人' },
    ...(mayEdit ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  const limitsOf = (rule: RuleRow): Props['thresholds'] =>
    choices.thresholds.filter(({ kind }) => kind === rule.kind);
  const changed = rules.filter((rule) => !rule.isStandard || limitsOf(rule).length > 0);
  const off = rules.filter(({ enabled }) => !enabled);
  const on = rules.length - off.length;
  const { shown, search, footer } = useShortList([...new Set([...changed, ...off, ...rules])], {
    size: 15,
    search: {
      label: t({ en: 'Search rules', zh: '搜索规则' }),
      textOf: ({ kind }) =>
        `${kind} ${kinds[kind].name.en} ${kinds[kind].name.zh} ${t(kinds[kind].explanation)}`,
    },
  });
  const more = (rule: RuleRow): ReactNode => (
    <div className="flex flex-wrap gap-2 empty:hidden">
      {kinds[rule.kind].limit && choices.clusters.length > 0 ? (
        <Button small onClick={() => setLimiting(rule.kind)}>
          {t({ en: 'Per cluster…', zh: '按集群设置…' })}
        </Button>
      ) : null}
      {rule.isStandard ? null : (
        <Button
          small
          blocked={taking.busy && t({ en: 'Saving…', zh: '正在保存…' })}
          onClick={() => taking.run({ kind: rule.kind })}
        >
          {t({ en: 'Reset to default', zh: '恢复默认' })}
        </Button>
      )}
    </div>
  );
  return (
    <div className="flex flex-col gap-3">
      <ErrorNotice error={taking.error} />
      <Panel
        title={
          <>
            {t({
              en: `${on} of ${rules.length} rules are on`,
              zh: `已启用 ${on} 条规则，共 ${rules.length} 条`,
            })}
            <span className="font-normal text-muted">
              {' · '}
              {changed.length > 0
                ? t({
                    en: `${changed.length} changed, listed first`,
                    zh: `${changed.length} 条已修改，列在最前`,
                  })
                : t({ en: 'none changed', zh: '均未修改' })}
            </span>
          </>
        }
        actions={search}
      >
        <Table stack label={t({ en: 'Rules', zh: '规则' })} heads={heads.map(t)}>
          {shown.map((rule) => (
            <RuleLine
              key={rule.kind}
              rule={rule}
              thresholds={limitsOf(rule)}
              columns={heads.length}
              edit={
                mayEdit && (
                  <Button small onClick={() => setEditing(rule.kind)}>
                    {t({ en: 'Edit', zh: '编辑' })}
                  </Button>
                )
              }
              more={mayEdit && more(rule)}
            />
          ))}
        </Table>
        {footer}
      </Panel>
      <Dialog
        open={editing !== undefined}
        onClose={() => setEditing(undefined)}
        title={editing ? t(kinds[editing.kind].name) : ''}
      >
        {editing ? <RuleForm rule={editing} done={() => setEditing(undefined)} /> : null}
      </Dialog>
      <Dialog
        open={limiting !== undefined}
        onClose={() => setLimiting(undefined)}
        title={limiting ? t(kinds[limiting.kind].name) : ''}
      >
        {limiting ? <ThresholdForm rule={limiting} {...choices} done={() => setLimiting(undefined)} /> : null}
      </Dialog>
    </div>
  );
}
