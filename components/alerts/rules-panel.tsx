'use client';

import { useState } from 'react';
import { type Action, useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import type { AlertKind } from '@/lib/alerts/checks/list';
import type { RuleRow } from '@/lib/alerts/rules/rules';
import { useT } from '@/lib/core/i18n/client';
import { EnabledBadge, SeverityBadge } from './alert-cells';
import { RuleForm, type SaveRule } from './rule-form';
import { useRules } from './rule-texts';
import { type ThresholdChoices, ThresholdForm } from './threshold-form';

interface Props extends ThresholdChoices {
  rules: RuleRow[];
  mayEdit: boolean;
  save: SaveRule;
  reset: Action<{ kind: AlertKind }, void>;
}

export function RulesPanel({ rules, mayEdit, save, reset, ...choices }: Props) {
  const t = useT();
  const kinds = useRules();
  const [editing, setEditing] = useState<RuleRow>();
  const [limiting, setLimiting] = useState<RuleRow>();
  const taking = useAction(reset, {
    success: { en: 'The rule was reset to its defaults.', zh: '已恢复默认值。' },
  });
  const heads = [
    { en: 'Rule', zh: '规则' },
    { en: 'State', zh: '状态' },
    { en: 'Severity', zh: '级别' },
    { en: 'Limit', zh: '阈值' },
    { en: 'Raise after', zh: '告警延时' },
    { en: 'Clear after', zh: '解除延时' },
    { en: 'Changed by', zh: '修改人' },
    ...(mayEdit ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  return (
    <div className="flex flex-col gap-3">
      <ErrorNotice error={taking.error} />
      <Panel>
        <Table label={t({ en: 'Rules', zh: '规则' })} heads={heads.map(t)}>
          {rules.map((rule) => (
            <tr key={rule.kind}>
              <RuleCells rule={rule} thresholds={choices.thresholds} />
              {mayEdit ? (
                <Td>
                  <div className="flex flex-wrap gap-2">
                    <Button small onClick={() => setEditing(rule)}>
                      {t({ en: 'Edit', zh: '编辑' })}
                    </Button>
                    {kinds[rule.kind].limit && choices.clusters.length > 0 ? (
                      <Button small onClick={() => setLimiting(rule)}>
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
                </Td>
              ) : null}
            </tr>
          ))}
        </Table>
      </Panel>
      <Dialog
        open={editing !== undefined}
        onClose={() => setEditing(undefined)}
        title={editing ? t(kinds[editing.kind].name) : ''}
      >
        {editing ? <RuleForm rule={ruleOf(editing)} save={save} done={() => setEditing(undefined)} /> : null}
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

const ruleOf = ({ kind, enabled, severity, threshold, forS, clearS }: RuleRow) => ({
  kind,
  enabled,
  severity,
  threshold,
  forS,
  clearS,
});

function RuleCells({ rule, thresholds }: { rule: RuleRow } & Pick<Props, 'thresholds'>) {
  const t = useT();
  const kinds = useRules();
  const { name, explanation, limit, hasOwnSeverity } = kinds[rule.kind];
  const seconds = (value: number) => t({ en: `${value} s`, zh: `${value} 秒` });
  return (
    <>
      <Td phone="wide" className="max-w-md">
        <p className="font-medium">{t(name)}</p>
        <p className="text-[13px] text-muted">{t(explanation)}</p>
      </Td>
      <Td>
        <EnabledBadge enabled={rule.enabled} />
      </Td>
      <Td>{hasOwnSeverity ? '–' : <SeverityBadge severity={rule.severity} />}</Td>
      <Td className="whitespace-nowrap">
        {limit ? `${rule.threshold} ${t(limit.unit)}` : '–'}
        {thresholds
          .filter(({ kind }) => kind === rule.kind)
          .map(({ cluster, threshold }) => (
            <p key={cluster.id} className="text-[13px] text-muted">
              {cluster.name}: {threshold} {limit && t(limit.unit)}
            </p>
          ))}
      </Td>
      <Td className="whitespace-nowrap">{seconds(rule.forS)}</Td>
      <Td className="whitespace-nowrap">{seconds(rule.clearS)}</Td>
      <Td>{rule.updatedBy ?? t({ en: 'default', zh: '默认' })}</Td>
    </>
  );
}
