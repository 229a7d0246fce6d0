'use client';

import { useFields } from '@/components/form/use-fields';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Options, SelectField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import { isDestructive, repairTexts } from '@/lib/operations/replicas/health/texts';
import type { Problem, RepairKind } from '@/lib/operations/replicas/health/types';
import { ProblemTable } from './problem-table';

/** A repair and the chunks that it applies to, all with the same kind of problem. */
export interface RepairChoice {
  repair: RepairKind;
  problems: Problem[];
}

/** Reviews and starts a repair of all listed chunks, or of one. */
export default function RepairDialog({
  clusterId,
  repair,
  problems,
  onClose,
}: RepairChoice & { clusterId: string; onClose: () => void }) {
  const t = useT();
  // No value can be wrong.
  const form = useFields({ only: '', keep: '' });
  const { only, keep } = form.values;
  const { name, effect } = repairTexts[repair];
  const chosen = problems.filter(({ id }) => !only || id === only);
  const holders = [...new Set(chosen.flatMap(({ replicas }) => replicas.map(({ alias }) => alias)))].sort();
  const mustChoose = problems[0]?.kind === 'different';
  const isComplete = !mustChoose || holders.includes(keep);
  const input = { clusterId, repair, chunkIds: chosen.map(({ id }) => id), ...(mustChoose && { keep }) };
  return (
    <OperationDialog
      kind="repair-replicas"
      input={isComplete ? input : undefined}
      title={t(name)}
      verb={name}
      danger={isDestructive(repair)}
      onClose={onClose}
      fields={form}
      form={
        <>
          <p>{t(effect)}</p>
          {problems.length > 1 ? (
            <SelectField label={{ en: 'Chunks to repair', zh: '要修复的 chunk' }} {...form.field('only')}>
              <option value="">
                {t({ en: `All ${problems.length}`, zh: `全部 ${problems.length} 个` })}
              </option>
              {problems.map(({ id, path }) => (
                <option key={id} value={id}>
                  {path}
                </option>
              ))}
            </SelectField>
          ) : null}
          {mustChoose ? (
            <SelectField
              label={{ en: 'Keep the replica on', zh: '保留该节点上的副本' }}
              {...form.field('keep')}
              value={isComplete ? keep : ''}
            >
              <option value="">{t({ en: 'choose a node', zh: '选择节点' })}</option>
              <Options of={holders} />
            </SelectField>
          ) : null}
          {isComplete ? null : <ProblemTable label={t(name)} chunks={chosen} />}
        </>
      }
    >
      {({ chunks }) => (chunks.length > 0 ? <ProblemTable label={t(name)} chunks={chunks} /> : null)}
    </OperationDialog>
  );
}
