'use client';

import { useState } from 'react';
import { Form } from '@/components/ui/form';
import { parameter } from '@/lib/core/config/catalogue';
import { addEntry, entriesIn } from '@/lib/core/config/edit';
import { hasWildcard, matchesAlias } from '@/lib/core/config/expand';
import { checkValue } from '@/lib/core/config/value-check';
import { useT } from '@/lib/core/i18n/client';
import { isQualifier, isSettingName, isValue } from '@/lib/core/topology/names';
import { fieldText, keyOf } from '@/lib/core/topology/node-rows';
import { AddButton, Meant } from './add-parameter';
import { CellInput } from './parameter-input';
import { defaultText } from './parameter-row';

interface Props {
  text: string;
  aliases: string[];
  /** Id of the list of known names. */
  names: string;
  onText: (text: string) => void;
}

/** Adds a line to cluster.cfg. */
export function AddNodeRow({ text, aliases, names, onText }: Props) {
  const t = useT();
  const [qualifier, setQualifier] = useState('');
  const [name, setName] = useState('');
  const [value, setValue] = useState('');
  const known = parameter(name);
  const key = keyOf(qualifier, name);
  const taken = name !== '' && entriesIn('cluster.cfg', text).some((entry) => entry.key === key);
  const problem = known && value.trim() !== '' ? checkValue(known, value.trim()) : undefined;
  const usable =
    isSettingName(name) &&
    (qualifier === '' || isQualifier(qualifier)) &&
    isValue(value.trim()) &&
    !taken &&
    !problem?.certain;
  const count = aliases.filter(
    (alias) =>
      qualifier === '' || qualifier === alias || (hasWildcard(qualifier) && matchesAlias(qualifier, alias)),
  ).length;
  const add = () => {
    if (!usable) return;
    onText(addEntry('cluster.cfg', text, key, value.trim()));
    setName('');
    setValue('');
  };
  return (
    <Form className="flex flex-wrap items-center gap-2 border-line border-t px-3 py-3" onSubmit={add}>
      <CellInput
        className="w-32"
        aria-label={t({ en: 'Qualifier of the new line', zh: '新配置行的限定词' })}
        placeholder={t({ en: 'all nodes', zh: '全部节点' })}
        value={qualifier}
        onChange={({ target }) => setQualifier(fieldText(target.value))}
      />
      <CellInput
        className="w-64"
        aria-label={t({ en: 'Name in the new line', zh: '新配置行的名称' })}
        placeholder={t({ en: 'Parameter name', zh: '参数名' })}
        list={names}
        value={name}
        onChange={({ target }) => setName(fieldText(target.value))}
      />
      <CellInput
        className="w-64"
        aria-label={t({ en: 'Value in the new line', zh: '新配置行的取值' })}
        placeholder={t(defaultText(known)) || t({ en: 'Value', zh: '取值' })}
        value={value}
        onChange={({ target }) => setValue(target.value)}
      />
      <AddButton usable={usable} />
      <span className="text-[13px] text-muted" aria-live="polite">
        {problem ? (
          t(problem.text)
        ) : taken ? (
          t({ en: `A line for ${key} already exists.`, zh: `已有配置行 ${key}。` })
        ) : (
          <Meant name={name} onTake={setName} />
        )}{' '}
        {qualifier === ''
          ? null
          : t({
              en: `for ${count} of ${aliases.length} nodes`,
              zh: `适用 ${count} / ${aliases.length} 个节点`,
            })}
      </span>
    </Form>
  );
}
