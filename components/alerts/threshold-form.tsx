'use client';

import { type ReactNode, useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useSave } from '@/components/form/use-save';
import { NamedOptions, SelectField, TextField } from '@/components/ui/field';
import type { Limit } from '@/lib/alerts/checks/check';
import type { Rule } from '@/lib/alerts/checks/list';
import { savedThreshold } from '@/lib/alerts/rules/saved';
import type { ThresholdRow } from '@/lib/alerts/rules/thresholds';
import { useT } from '@/lib/core/i18n/client';
import { useRules } from './rule-texts';

export interface ThresholdChoices {
  thresholds: ThresholdRow[];
  clusters: { id: string; name: string }[];
}

interface Props {
  rule: Rule;
  done: () => void;
}

export function ThresholdForm({ thresholds, clusters, ...props }: ThresholdChoices & Props): ReactNode {
  const t = useT();
  const [clusterId, setClusterId] = useState(clusters[0]?.id ?? '');
  const row = thresholds.find(({ kind, cluster }) => kind === props.rule.kind && cluster.id === clusterId);
  return (
    <div className="flex flex-col gap-3">
      <SelectField
        label={t({ en: 'Cluster', zh: '集群' })}
        value={clusterId}
        onChange={({ target }) => setClusterId(target.value)}
      >
        <NamedOptions of={clusters} />
      </SelectField>
      <LimitForm key={clusterId} clusterId={clusterId} row={row} {...props} />
    </div>
  );
}

function LimitForm({
  clusterId,
  row,
  rule,
  done,
}: Props & { clusterId: string; row?: ThresholdRow }): ReactNode {
  const t = useT();
  const { kind } = rule;
  const { unit, min, max, step } = useRules()[kind].limit as Limit;
  const [typed, setTyped] = useState(String(row?.threshold ?? ''));
  const save = useSave('setAlertThreshold', savedThreshold(row));
  return (
    <ActionForm
      send={() => save({ clusterId, kind, threshold: typed === '' ? null : Number(typed) })}
      done={done}
      success={{ en: 'Limit saved.', zh: '阈值已保存。' }}
    >
      <TextField
        field="threshold"
        label={`${t({ en: 'Limit', zh: '阈值' })} (${t(unit)})`}
        type="number"
        min={min}
        max={max}
        step={step}
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
        help={t({
          en: `Leave empty to use the rule’s limit, ${rule.threshold} ${unit.en}.`,
          zh: `留空则使用规则的阈值（${rule.threshold} ${unit.zh}）。`,
        })}
      />
    </ActionForm>
  );
}
