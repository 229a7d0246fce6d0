'use client';

import type { ReactNode } from 'react';
import { type Parameter, parameter as parameterNamed } from '@/lib/core/config/catalogue';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { unitText } from '../parameter-input';
import { useEditor } from './context';

/** Returns the default, or how it is computed. Empty if unknown. */
export function defaultText(parameter: Parameter | undefined): Text {
  const known = String(parameter?.default ?? '');
  const en = known || (parameter?.defaultExpr ?? '');
  return { en, zh: known || (parameter?.defaultExpr_zh ?? en) };
}

function rangeText({ min, max, unit = '' }: Parameter): Text {
  const suffix = unit && (/^\d/.test(unit) ? ` × ${unit}` : ` ${unit}`);
  const zhSuffix = suffix.replace(unit, unitText(unit).zh);
  if (max === undefined)
    return min === undefined
      ? { en: '', zh: '' }
      : { en: `at least ${min}${suffix}`, zh: `不小于 ${min}${zhSuffix}` };
  return min === undefined
    ? { en: `at most ${max}${suffix}`, zh: `不大于 ${max}${zhSuffix}` }
    : { en: `${min} to ${max}${suffix}`, zh: `${min} 至 ${max}${zhSuffix}` };
}

/** When a new value takes effect. */
export const effectOf = (parameter: Parameter | undefined): Text =>
  parameter?.onlineEffective
    ? { en: 'can be set without a restart', zh: '可在线生效' }
    : { en: 'needs a restart', zh: '重启生效' };

function factsOf(parameter: Parameter): [Text, Text][] {
  const { since = '', deprecated = '', deprecated_zh = deprecated } = parameter;
  const facts: [Text, Text][] = [
    [{ en: 'Default', zh: '默认值' }, defaultText(parameter)],
    [{ en: 'Range', zh: '取值范围' }, rangeText(parameter)],
    [{ en: 'A change', zh: '生效方式' }, effectOf(parameter)],
    [
      { en: 'Since', zh: '起始版本' },
      { en: since, zh: since },
    ],
    [
      { en: 'Deprecated', zh: '已废弃' },
      { en: deprecated, zh: deprecated_zh },
    ],
  ];
  return facts.filter(([, { en }]) => en !== '');
}

function Description({ name }: { name: string }): ReactNode {
  const t = useT();
  const { derived, lockedNote } = useEditor();
  const parameter = parameterNamed(name);
  return (
    <>
      <p>
        <b className="@6xl:mb-1 mr-2 @6xl:block font-mono font-semibold">{name}</b>
        {parameter
          ? t({ en: parameter.description_en, zh: parameter.description_zh })
          : t({
              en: 'Deck has no description of this parameter and saves it exactly as written.',
              zh: 'Deck 没有此参数的说明，将按原样保存。',
            })}
      </p>
      {lockedNote && derived.includes(name) ? (
        <p className="text-muted">{t(lockedNote)}</p>
      ) : parameter ? (
        <dl className="flex @6xl:flex-col flex-wrap gap-x-4 @6xl:gap-y-2">
          {factsOf(parameter).map(([label, fact]) => (
            <div key={label.en} className="@6xl:block flex gap-1.5">
              <dt className="shrink-0 text-muted">{t(label)}</dt>
              <dd>{t(fact)}</dd>
            </div>
          ))}
        </dl>
      ) : null}
    </>
  );
}

/** Explains the parameter in focus. Its size is fixed, so that no field moves under the pointer. */
export function Help({ name }: { name: string | undefined }): ReactNode {
  const t = useT();
  const { helpId } = useEditor();
  return (
    <div className="@6xl:static sticky top-0 z-5 @6xl:order-last @6xl:w-72 shrink-0 border-line @max-6xl:border-b @6xl:border-l bg-ground">
      <section
        aria-label={t({ en: 'About the parameter', zh: '参数说明' })}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a long description must scroll by keyboard
        tabIndex={0}
        className="wrap-anywhere sticky top-0 @6xl:h-96 h-20 overflow-auto px-4 @6xl:py-3 py-2 text-[13px] -outline-offset-2!"
      >
        <div id={helpId} className="flex flex-col @6xl:gap-3 gap-0.5">
          {name === undefined ? (
            <p className="text-muted">
              {t({
                en: 'Select a parameter to see what it does, its default and its range.',
                zh: '选择一个参数，即可查看其作用、默认值和取值范围。',
              })}
            </p>
          ) : (
            <Description name={name} />
          )}
        </div>
      </section>
    </div>
  );
}
