'use client';

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { SearchField } from '@/components/ui/search-field';
import { renameEntry } from '@/lib/core/config/edit';
import { kindOf } from '@/lib/core/config/edit-session';
import { useT } from '@/lib/core/i18n/client';
import {
  type EditorLine,
  filesInScope,
  ownFileLines,
  type ParameterLines,
  searchParameters,
  sharedFileLines,
} from '@/lib/core/topology/editor-lines';
import { Categories } from './categories';
import { EditorContext, type EditorProps } from './context';
import { LineForm } from './line-form';
import { ParameterItem } from './parameter-item';
import { useFolded } from './use-folded';
import { useKept } from './use-kept';

const namesOf = (list: ParameterLines[]): string[] => list.map(({ name }) => name);

const isIn =
  (category: string) =>
  ({ parameter }: ParameterLines): boolean =>
    parameter?.category === category;

function focusOn(root: HTMLElement | null, wanted: { name: string; key: string }): void {
  // A removed line hands the focus to its parameter, or else to the search.
  const field = [wanted.key, wanted.name]
    .map((key) => `[data-value-of="${CSS.escape(key)}"] :is(input, select)`)
    .concat('[type=search]')
    .map((selector) => root?.querySelector<HTMLElement>(selector))
    .find(Boolean);
  field?.focus();
  if (field instanceof HTMLInputElement) field.select();
}

/** Edits one kind of config file: the parameters that are set, or any others by search or category. */
export function ConfigEditor(props: EditorProps): ReactNode {
  const { kind, files, scope, aliases, derived, firstSearch = '', onEdit } = props;
  const t = useT();
  const root = useRef<HTMLDivElement>(null);
  const [words, setWords] = useState(firstSearch);
  const [wanted, setWanted] = useState<{ name: string; key: string }>();
  const [renamed, setRenamed] = useState(new Map<string, string>());
  const all = useMemo(
    () =>
      aliases && files[0] ? sharedFileLines(files[0], aliases, renamed) : ownFileLines(kind, files, scope),
    [kind, files, scope, aliases, renamed],
  );
  const isDerived = ({ name }: ParameterLines): boolean => derived.includes(name);
  const used = all.filter((each) => each.used).sort((a, b) => Number(isDerived(a)) - Number(isDerived(b)));
  const unused = all.filter((each) => !each.used && !isDerived(each));
  const unusedMatching = (text: string): string[] =>
    text.trim() ? namesOf(searchParameters(text, unused)) : [];
  // Chosen when the filter changes, so that a parameter stays in place when it gets a value.
  const [offered, setOffered] = useState<{ names: string[]; category?: string }>(() => ({
    names: unusedMatching(firstSearch),
  }));
  const { category = '' } = offered;
  const matching = category ? used.filter(isIn(category)) : searchParameters(words, used);
  const leading = useKept(`${category}:${words}`, [
    ...namesOf(matching),
    ...(wanted ? [wanted.name] : []),
  ]).filter((name) => !offered.names.includes(name));
  const isSearching = words.trim() !== '' || category !== '';
  const marks = (props.marks ?? []).filter(({ file }) => kindOf(file) === kind);
  const marked = marks.map(({ key }) => key.slice(key.lastIndexOf('.') + 1));
  const rest = useFolded(used, props.firstRows, [...marked, ...(wanted ? [wanted.name] : [])]);
  const targets = filesInScope(files, scope).filter(({ editable }) => editable);

  useEffect(() => {
    if (wanted) focusOn(root.current, wanted);
  }, [wanted]);

  const search = (next: string): void => {
    setWords(next);
    setWanted(undefined);
    setOffered({ names: unusedMatching(next) });
  };
  const browse = (next: string): void => {
    search('');
    setOffered({ category: next, names: namesOf(unused.filter(isIn(next))) });
  };
  const rename = ({ row }: EditorLine, to: string): void => {
    if (!row || !files[0]) return;
    setRenamed(new Map(renamed).set(to, row.id));
    onEdit({ [files[0].key]: renameEntry(kind, files[0].text, row.key, to, row.line) });
  };
  const goTo = (name: string, key: string): void => setWanted({ name, key });
  const list = (names: string[]): ReactNode => (
    <ul className="divide-y divide-line">
      {names
        .flatMap((name) => all.find((each) => each.name === name) ?? [])
        .map((each) => (
          <ParameterItem key={each.name} lines={each} />
        ))}
    </ul>
  );
  return (
    <EditorContext value={{ ...props, marks, targets, words, wanted: wanted?.key, goTo, rename }}>
      <div ref={root} className="@container text-sm">
        <div className="flex flex-wrap items-center gap-x-2 gap-y-1 border-line border-b px-4 py-2">
          <SearchField
            value={words}
            onChange={search}
            label={t({ en: 'Search parameters', zh: '搜索参数' })}
          />
          <Categories
            categories={[...used, ...unused].map(({ parameter }) => parameter?.category)}
            chosen={category}
            onChoose={browse}
          />
          <h2 className="ml-auto text-muted" aria-live="polite">
            {isSearching
              ? t({
                  en: `${leading.length + offered.names.length} found`,
                  zh: `找到 ${leading.length + offered.names.length} 个`,
                })
              : t({ en: `${used.length} set in ${kind}`, zh: `${kind} 中已设置 ${used.length} 个` })}
          </h2>
        </div>
        {list(isSearching ? [...leading, ...offered.names] : rest.without(leading))}
        {isSearching ? null : rest.button(goTo)}
        {isSearching && leading.length + offered.names.length === 0 ? (
          <p className="p-4 text-muted">{t({ en: 'No parameter matches.', zh: '没有匹配的参数。' })}</p>
        ) : null}
        {targets.length > 0 ? <LineForm slot={targets.map(({ key }) => key).join()} /> : null}
      </div>
    </EditorContext>
  );
}
