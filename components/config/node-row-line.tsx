'use client';

import { Trash2, Undo2 } from 'lucide-react';
import { useId } from 'react';
import { cx } from '@/components/ui/cx';
import { IconButton } from '@/components/ui/icon-button';
import { Td } from '@/components/ui/table';
import { isSecret } from '@/lib/core/config/secret-values';
import { checkValue } from '@/lib/core/config/value-check';
import { useT } from '@/lib/core/i18n/client';
import { fieldText, type NodeRow } from '@/lib/core/topology/node-rows';
import { Meant } from './add-parameter';
import { AppliesTo } from './applies-to';
import { OnlineButton } from './online-dialog';
import { CommitInput, ParameterInput } from './parameter-input';
import { effectOf, Problem, placeholderOf } from './parameter-row';

interface Props {
  row: NodeRow;
  /** Number of data and compute nodes. */
  total: number;
  /** Id of the list of known names. */
  names: string;
  editable: boolean;
  /** The value before the edit, if the line existed. */
  present: string | undefined;
  onRename: (qualifier: string, name: string) => void;
  onValue: (value: string) => void;
  onRemove: () => void;
}

export function NodeRowLine({ row, total, names, editable, present, onRename, onValue, onRemove }: Props) {
  const t = useT();
  const id = useId();
  const { key, qualifier, name, value, parameter } = row;
  const changed = present !== value;
  const problem = parameter ? checkValue(parameter, value) : undefined;
  return (
    <tr className={cx(changed && 'bg-starting-ground/40')}>
      <Td className="w-36">
        <CommitInput
          className="w-full"
          aria-label={t({ en: `Qualifier of ${key}`, zh: `${key} 的限定词` })}
          placeholder={t({ en: 'all nodes', zh: '全部节点' })}
          disabled={!editable}
          value={qualifier}
          clean={fieldText}
          onType={(next) => onRename(next, name)}
        />
      </Td>
      <Td className="w-72">
        <CommitInput
          className="w-full"
          list={names}
          aria-label={t({ en: `Name of ${key}`, zh: `${key} 的名称` })}
          disabled={!editable}
          value={name}
          clean={fieldText}
          onType={(next) => next !== '' && onRename(qualifier, next)}
        />
        <p className="pt-0.5 text-[12px] text-muted">
          {parameter ? (
            t({ en: parameter.description_en, zh: parameter.description_zh })
          ) : (
            <Meant name={name} onTake={(meant) => onRename(qualifier, meant)} />
          )}
        </p>
      </Td>
      <Td>
        <ParameterInput
          parameter={parameter}
          secret={isSecret(name)}
          value={value}
          required
          placeholder={t(placeholderOf(parameter))}
          disabled={!editable}
          label={t({ en: `Value of ${key}`, zh: `${key} 的取值` })}
          invalid={problem?.certain ?? false}
          describedBy={problem ? `${id}-problem` : undefined}
          onChange={(next) => onValue(next ?? '')}
        />
        {problem ? (
          <Problem id={`${id}-problem`} problem={problem} onUse={editable ? onValue : undefined} />
        ) : null}
        {changed && present !== undefined ? (
          <p className="break-all text-[12px] text-muted">
            {t({ en: 'before', zh: '修改前' })} {isSecret(name) ? '•••' : present}
          </p>
        ) : null}
        {parameter ? <p className="text-[12px] text-muted">{t(effectOf(parameter))}</p> : null}
      </Td>
      <Td className="w-44">
        <AppliesTo row={row} total={total} />
      </Td>
      <Td className="w-28 whitespace-nowrap text-right">
        {editable ? <Buttons row={row} present={present} onValue={onValue} onRemove={onRemove} /> : null}
      </Td>
    </tr>
  );
}

function Buttons({
  row,
  present,
  onValue,
  onRemove,
}: Pick<Props, 'row' | 'present' | 'onValue' | 'onRemove'>) {
  const t = useT();
  const { key, value, parameter } = row;
  const taken = new Set(row.shadowed.map((each) => each.alias));
  return (
    <>
      {parameter?.onlineEffective && row.matches.length > 0 ? (
        <OnlineButton
          of={key}
          parameter={parameter}
          value={value}
          stored={present}
          aliases={row.matches.filter((alias) => !taken.has(alias))}
          onKeep={onValue}
        />
      ) : null}
      {present !== undefined && present !== value ? (
        <IconButton
          icon={Undo2}
          label={t({ en: `Undo ${key}`, zh: `撤销 ${key}` })}
          onClick={() => onValue(present)}
        />
      ) : null}
      <IconButton
        icon={Trash2}
        label={t({ en: `Remove ${key}`, zh: `移除 ${key}` })}
        title={t({ en: 'Remove the line', zh: '移除此行' })}
        onClick={onRemove}
      />
    </>
  );
}
