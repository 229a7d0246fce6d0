'use client';

import { type ReactNode, useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { NumberField } from '@/components/form/number-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { NamedOptions, SelectField } from '@/components/ui/field';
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
  const [clusterId, setClusterId] = useState(clusters[0]?.id ?? '');
  const row = thresholds.find(({ kind, cluster }) => kind === props.rule.kind && cluster.id === clusterId);
  return (
    <div className="flex flex-col gap-3">
      <SelectField
        label={{ en: 'Cluster', zh: '集群' }}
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
  const form = useRequestForm('setAlertThreshold', {
    values: { clusterId, kind, threshold: row?.threshold ?? null },
    read: savedThreshold(row),
    done,
    success: { en: 'Limit saved.', zh: '阈值已保存。' },
  });
  return (
    <ActionForm form={form}>
      <NumberField
        {...form.field('threshold')}
        label={`${t({ en: 'Limit', zh: '阈值' })} (${t(unit)})`}
        empty="null"
        min={min}
        max={max}
        decimal={step < 1}
        help={{
          en: `Leave empty to use the rule’s limit, ${rule.threshold} ${unit.en}.`,
          zh: `留空则使用规则的阈值（${rule.threshold} ${unit.zh}）。`,
        }}
      />
    </ActionForm>
  );
}
