'use client';

import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { useT } from '@/lib/core/i18n/client';
import { type Remedy, type Text, withSentence } from '@/lib/core/text';
import { Notice } from './notice';
import { isTyping, reveal } from './use-problem';

interface Props {
  error: { code: string; text: Text; remedy?: Remedy; seen?: string; fields?: Record<string, Text> };
  kind: 'error' | 'warning';
  /** The whole error, for when the fields do not say it all. */
  children: ReactNode;
}

/** Returns whether a field shows the message, or clears it if there is none. */
const report = (control: Element, detail?: Text): boolean =>
  !control.dispatchEvent(new CustomEvent('invalid', { detail, cancelable: true }));

/** A field stands for the end of a path, and also for the items of its list. */
function controlFor(path: string, controls: HTMLInputElement[]): HTMLInputElement | undefined {
  const keyOf = ({ dataset, name }: HTMLInputElement) => dataset.field ?? name;
  const ends = [`.${path}`, `.${path.replace(/\.\d+$/, '')}`];
  return controls
    .filter((control) => ends.some((end) => end.endsWith(`.${keyOf(control)}`)))
    .sort((a, b) => keyOf(b).length - keyOf(a).length)[0];
}

/** Shows the server's messages at the fields around `anchor`, and focuses the first. Returns the other messages. */
function placeProblems(
  anchor: Element | null,
  messages: [path: string, text: Text][],
): { rest: Text[]; clear(): void } {
  const scope = anchor?.closest('form, dialog, section, main');
  const controls = [...(scope?.querySelectorAll<HTMLInputElement>('[data-field], [name]') ?? [])];
  const marked = new Set<HTMLInputElement>();
  const rest = messages.flatMap(([path, text]) => {
    const control = controlFor(path, controls);
    if (!control || !(marked.has(control) || report(control, text))) return [text];
    marked.add(control);
    return [];
  });
  if (!isTyping()) reveal(controls.find((control) => marked.has(control)));
  return {
    rest,
    clear() {
      for (const control of marked) report(control);
    },
  };
}

/** Moves each message to its field, and shows only what the fields do not say. */
export function AtFields({ error, kind, children }: Props): ReactNode {
  const t = useT();
  const anchor = useRef<HTMLSpanElement>(null);
  const [unplaced, setUnplaced] = useState<Text[]>([]);
  const { code, text, remedy, seen, fields } = error;
  // Such an error only says that the fields are wrong, and its evidence repeats them under their internal names.
  const isList = code.endsWith('INVALID');
  const isRepeated = Object.values(fields ?? {}).some(({ en }) => en === text.en);
  useLayoutEffect(() => {
    const detail = seen ? { en: `(${seen})`, zh: `（${seen}）` } : undefined;
    const messages = Object.entries(fields ?? {}).map(([path, own]): [string, Text] => [
      path,
      isRepeated ? withSentence(withSentence(own, remedy), detail) : own,
    ]);
    const { rest, clear } = placeProblems(anchor.current, messages);
    setUnplaced(rest);
    return clear;
  }, [fields, isRepeated, remedy, seen]);
  const lines = [...new Set(unplaced.map(t))];
  return (
    <>
      <span ref={anchor} hidden />
      {isList && lines.length > 0 ? <Notice kind={kind} title={lines.join('\n')} /> : null}
      {!isList && (!isRepeated || lines.length > 0) ? children : null}
    </>
  );
}
