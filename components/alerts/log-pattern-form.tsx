'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { fieldsOf } from '@/components/form/fields-of';
import { send } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { CheckboxField, NamedOptions, SelectField, TextField } from '@/components/ui/field';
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

/** Form for a log pattern: what to match, where, and with which severity. */
export function LogPatternForm({ pattern, clusters, done }: Props) {
  const t = useT();
  const [draft, setDraft] = useState<PatternInput>(() => {
    if (!pattern) return empty;
    const { name, text, isRegex, severity, enabled, clusterId, nodes } = pattern;
    return { name: t(name), text, isRegex, severity, enabled, clusterId, nodes };
  });
  const set = (change: Partial<PatternInput>) => setDraft({ ...draft, ...change });
  const cluster = clusters.find(({ id }) => id === draft.clusterId);
  const field = fieldsOf(draft, set);
  const update = useSave('updateLogPattern', pattern && savedPattern(pattern));
  return (
    <ActionForm
      send={() => (pattern ? update({ patternId: pattern.id, ...draft }) : send('createLogPattern', draft))}
      done={done}
      success={{ en: 'Saved.', zh: '已保存。' }}
    >
      <TextField
        label={t({ en: 'Name', zh: '名称' })}
        help={t({ en: 'Shown in the alert.', zh: '显示在告警中。' })}
        required
        maxLength={60}
        {...field('name')}
      />
      <TextField
        label={t({ en: 'Text to match', zh: '日志中的内容' })}
        help={t({ en: 'Case-insensitive.', zh: '不区分大小写。' })}
        mono
        required
        maxLength={200}
        {...field('text')}
      />
      <CheckboxField checked={draft.isRegex} onChange={(isRegex) => set({ isRegex })}>
        {t({ en: 'This is a regular expression', zh: '按正则表达式匹配' })}
      </CheckboxField>
      <SelectField label={t({ en: 'Severity', zh: '级别' })} {...field('severity')}>
        <WordOptions words={severityNames} of={severities} />
      </SelectField>
      <SelectField
        label={t({ en: 'Cluster', zh: '集群' })}
        value={draft.clusterId ?? ''}
        onChange={(e) => set({ clusterId: e.target.value || null, nodes: [] })}
      >
        <option value="">{t({ en: 'All clusters', zh: '所有集群' })}</option>
        <NamedOptions of={clusters} />
      </SelectField>
      {cluster ? (
        <fieldset>
          <legend className="mb-1 font-medium">
            {t({ en: 'Nodes (leave empty for all)', zh: '节点（不勾选表示全部）' })}
          </legend>
          <div className="grid max-h-40 grid-cols-2 gap-1 overflow-auto rounded border border-line p-2">
            {cluster.nodes.map((alias) => (
              <CheckboxField
                key={alias}
                checked={draft.nodes.includes(alias)}
                onChange={() => set({ nodes: toggled(draft.nodes, alias) })}
              >
                {alias}
              </CheckboxField>
            ))}
          </div>
        </fieldset>
      ) : null}
      <CheckboxField checked={draft.enabled} onChange={(enabled) => set({ enabled })}>
        {t({ en: 'Enabled', zh: '启用' })}
      </CheckboxField>
    </ActionForm>
  );
}
