'use client';

import type { ReactNode } from 'react';
import { type Parameter, parameter as parameterNamed } from '@/lib/core/config/catalogue';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { EditorLine } from '@/lib/core/topology/editor-lines';

/** Returns the default, or how it is computed. Empty if unknown. */
export function defaultText(parameter: Parameter | undefined): Text {
  const known = String(parameter?.default ?? '');
  const en = known || (parameter?.defaultExpr ?? '');
  return { en, zh: known || (parameter?.defaultExpr_zh ?? en) };
}

function rangeText({ min, max }: Parameter): Text | undefined {
  if (max === undefined) return min ? { en: `At least ${min}`, zh: `不小于 ${min}` } : undefined;
  return min === undefined
    ? { en: `At most ${max}`, zh: `不大于 ${max}` }
    : { en: `${min} to ${max}`, zh: `${min} 至 ${max}` };
}

const needsRestart: Text = { en: 'Needs a restart', zh: '重启生效' };

function factsOf(parameter: Parameter, { name, value, saved }: EditorLine): (Text | undefined)[] {
  const { en, zh } = defaultText(parameter);
  const { since, onlineEffective } = parameter;
  // A running node can only raise this limit.
  const isLowered = name === 'maxConnections' && Number(value) < Number(saved?.value);
  return [
    en ? { en: `Default: ${en}`, zh: `默认值：${zh}` } : { en: 'No default', zh: '无默认值' },
    rangeText(parameter),
    since && value === undefined ? { en: `Since ${since}`, zh: `${since} 起支持` } : undefined,
    onlineEffective && !isLowered ? { en: 'No restart needed', zh: '可在线生效' } : needsRestart,
  ];
}

const undescribed: Text = {
  en: 'Deck has no description of this parameter and saves it exactly as written.',
  zh: 'Deck 没有此参数的说明，将按原样保存。',
};

interface Props {
  id: string;
  line: EditorLine;
  /** Why the value cannot be edited here. It replaces the facts about changing it. */
  locked?: ReactNode;
}

/** What a parameter does, its default, and when a new value takes effect. */
export function About({ id, line, locked }: Props): ReactNode {
  const t = useT();
  const known = parameterNamed(line.name);
  const facts = known ? factsOf(known, line) : [needsRestart];
  return (
    <p id={id} className="wrap-anywhere col-span-full @4xl:grid grid-cols-subgrid text-xs text-muted">
      <span className="mr-2">
        {t(known ? { en: known.description_en, zh: known.description_zh } : undescribed)}{' '}
        {known?.deprecated ? t({ en: known.deprecated, zh: known.deprecated_zh ?? known.deprecated }) : null}
      </span>{' '}
      <span className="col-span-2 @max-4xl:inline-block @max-4xl:text-ink">
        {locked ?? facts.flatMap((fact) => (fact ? t(fact) : [])).join(' · ')}
      </span>
    </p>
  );
}
