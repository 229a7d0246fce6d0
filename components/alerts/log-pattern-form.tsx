'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { CheckboxField, FieldGroup, NamedOptions, SelectField, TextField } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { WordOptions } from '@/components/ui/word-options';
import type { LogPattern, PatternInput } from '@/lib/alerts/observe/logs/log-patterns';
import { savedPattern } from '@/lib/alerts/observe/logs/saved';
import { severities } from '@/lib/alerts/severity';
import { severityNames } from '@/lib/alerts/words';
import { useT } from '@/lib/core/i18n/client';

export interface ClusterNodes {
  id: string;
  name: string;
  nodes: string[];
}

interface Props {
  /** Absent for a new pattern. */
  pattern?: LogPattern;
  clusters: ClusterNodes[];
  done: () => void;
}

const empty: Omit<PatternInput, 'id'> = {
  name: '',
  text: '',
  isRegex: false,
  severity: 'warning',
  enabled: true,
  clusterId: null,
  nodes: [],
};

function valuesOf(
  { text, isRegex, severity, enabled, clusterId, nodes }: LogPattern,
  name: string,
): typeof empty {
  return { name, text, isRegex, severity, enabled, clusterId, nodes };
}

/** Form for a log pattern: what to match, where, and with which severity. */
export function LogPatternForm({ pattern, clusters, done }: Props) {
  const t = useT();
  const form = useRequestForm(pattern ? 'updateLogPattern' : 'createLogPattern', {
    values: pattern ? valuesOf(pattern, t(pattern.name)) : empty,
    read: pattern && savedPattern(pattern),
    input: (values) => ({ ...values, ...(pattern && { patternId: pattern.id }) }),
    done,
    success: { en: 'Saved.', zh: '已保存。' },
  });
  const { clusterId, nodes } = form.values;
  const cluster = clusters.find(({ id }) => id === clusterId);
  return (
    <ActionForm form={form}>
      <TextField
        label={{ en: 'Name', zh: '名称' }}
        help={{ en: 'Shown in the alert.', zh: '显示在告警中。' }}
        required
        {...form.field('name')}
      />
      <TextField
        label={{ en: 'Text to match', zh: '日志中的内容' }}
        help={{ en: 'Case-insensitive.', zh: '不区分大小写。' }}
        mono
        asTyped
        required
        {...form.field('text')}
      />
      <CheckboxField
        {...form.box('isRegex')}
        label={{ en: 'This is a regular expression', zh: '按正则表达式匹配' }}
      />
      <SelectField label={{ en: 'Severity', zh: '级别' }} {...form.field('severity')}>
        <WordOptions words={severityNames} of={severities} />
      </SelectField>
      <SelectField
        label={{ en: 'Cluster', zh: '集群' }}
        {...form.field('clusterId')}
        value={clusterId ?? ''}
        onChange={(e) => form.set({ clusterId: e.target.value || null, nodes: [] })}
      >
        <option value="">{t({ en: 'All clusters', zh: '所有集群' })}</option>
        <NamedOptions of={clusters} />
      </SelectField>
      {cluster ? (
        <FieldGroup
          {...form.group('nodes')}
          label={{ en: 'Nodes (leave empty for all)', zh: '节点（不勾选表示全部）' }}
          className="grid max-h-40 grid-cols-2 gap-1 overflow-auto rounded border border-line p-2"
        >
          {cluster.nodes.map((alias) => (
            <CheckboxField
              key={alias}
              label={alias}
              checked={nodes.includes(alias)}
              onChange={() => form.set({ nodes: toggled(nodes, alias) })}
            />
          ))}
        </FieldGroup>
      ) : null}
      <CheckboxField {...form.box('enabled')} label={{ en: 'Enabled', zh: '启用' }} />
    </ActionForm>
  );
}
