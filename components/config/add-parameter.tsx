'use client';

import { Plus } from 'lucide-react';
import { useId, useState } from 'react';
import { Button } from '@/components/ui/button';
import { Form } from '@/components/ui/form';
import { type CfgName, isKnownName, parameter, parametersFor } from '@/lib/core/config/catalogue';
import { nearestName } from '@/lib/core/config/nearest';
import { checkValue } from '@/lib/core/config/value-check';
import { useT } from '@/lib/core/i18n/client';
import { isSettingName, isValue } from '@/lib/core/topology/names';
import { CellInput } from './parameter-input';
import { defaultText } from './parameter-row';

interface Props {
  file: CfgName;
  taken: string[];
  onAdd: (name: string, value: string) => void;
}

/** Sets a known or unknown parameter by name, with a "did you mean" suggestion. */
export function AddParameter({ file, taken, onAdd }: Props) {
  const t = useT();
  const id = useId();
  const [name, setName] = useState('');
  const [value, setValue] = useState('');
  const known = parameter(name);
  const problem = known && value.trim() !== '' ? checkValue(known, value.trim()) : undefined;
  const usable =
    isSettingName(name) &&
    isValue(value.trim()) &&
    value.trim() !== '' &&
    !taken.includes(name) &&
    !problem?.certain;
  const add = () => {
    if (!usable) return;
    onAdd(name, value.trim());
    setName('');
    setValue('');
  };
  return (
    <Form className="flex flex-wrap items-center gap-2 border-line border-t px-4 py-3" onSubmit={add}>
      <CellInput
        className="w-60"
        list={id}
        aria-label={t({ en: 'Name of a parameter to add', zh: '要添加的参数名' })}
        placeholder={t({ en: 'Parameter name', zh: '参数名' })}
        value={name}
        onChange={(event) => setName(event.target.value.trim())}
      />
      <ParameterNames id={id} file={file} taken={taken} />
      <CellInput
        className="w-60"
        aria-label={t({ en: 'Value of the parameter to add', zh: '要添加的参数取值' })}
        placeholder={t(defaultText(known)) || t({ en: 'Value', zh: '取值' })}
        aria-invalid={problem?.certain || undefined}
        value={value}
        onChange={(event) => setValue(event.target.value)}
      />
      <AddButton usable={usable} />
      <span className="text-[13px] text-muted" aria-live="polite">
        {problem ? (
          t(problem.text)
        ) : taken.includes(name) ? (
          t({ en: `${name} is already set.`, zh: `${name} 已设置。` })
        ) : (
          <Meant name={name} onTake={setName} />
        )}
      </span>
    </Form>
  );
}

/** Submits the form for a new parameter, once it is `usable`. */
export function AddButton({ usable }: { usable: boolean }) {
  const t = useT();
  return (
    <Button
      type="submit"
      small
      blocked={
        !usable &&
        t({
          en: 'Enter a parameter name and a valid value. You cannot add a parameter that is already set.',
          zh: '请输入尚未设置的参数及有效的值。',
        })
      }
    >
      <Plus aria-hidden className="size-3.5" />
      {t({ en: 'Add', zh: '添加' })}
    </Button>
  );
}

/** Parameter names for a field to suggest. */
export function ParameterNames({ id, file, taken = [] }: { id: string; file: CfgName; taken?: string[] }) {
  const t = useT();
  return (
    <datalist id={id}>
      {parametersFor(file)
        .filter((p) => !p.commandLineOnly && !taken.includes(p.name))
        .map((p) => (
          <option key={p.name} value={p.name}>
            {t({ en: p.description_en, zh: p.description_zh })}
          </option>
        ))}
    </datalist>
  );
}

/** Suggests another name when the typed one is unknown. */
export function Meant({ name, onTake }: { name: string; onTake: (name: string) => void }) {
  const t = useT();
  if (name === '' || isKnownName(name)) return null;
  const meant = nearestName(name);
  if (!meant) return isSettingName(name) ? t({ en: 'Not a known parameter.', zh: '不是已知参数。' }) : null;
  return (
    <button type="button" className="text-accent underline" onClick={() => onTake(meant)}>
      {t({ en: `Did you mean ${meant}?`, zh: `是否应为 ${meant}？` })}
    </button>
  );
}
