'use client';

import { useTabState } from '@/components/form/use-tab-state';
import {
  type LineProblem,
  type UnfinishedLine,
  unfinishedProblem,
  withLine,
} from '@/lib/core/topology/typed-line';
import { useConfig } from './config-provider';

const none: Record<string, UnfinishedLine> = {};

/** Keeps unfinished lines in the browser tab, so that they outlast a change of view, a reload and “Apply”. */
export function useUnfinished() {
  const { storageKey, view, mayEdit, drafts, text, editMany } = useConfig();
  const { value, update } = useTabState(`${storageKey}:unfinished`, none);
  const put = (id: string, line?: UnfinishedLine): void =>
    update(({ [id]: _old, ...others }) => (line ? { ...others, [id]: line } : others));
  const filesOf = ({ files }: UnfinishedLine): Record<'key' | 'text' | 'base', string>[] =>
    files.map((key) => ({ key, text: text(key) ?? '', base: drafts[key]?.base ?? text(key) ?? '' }));
  return {
    lines: mayEdit ? value : none,
    /** Until the files have loaded, a line has nowhere to go. */
    canAdd: view !== undefined,
    put,
    clear: (): void => update(() => none),
    problemOf: (line: UnfinishedLine): LineProblem | undefined => unfinishedProblem(line, filesOf(line)),
    add(id: string, line: UnfinishedLine): void {
      editMany(withLine(line, filesOf(line)));
      put(id);
    },
  };
}
