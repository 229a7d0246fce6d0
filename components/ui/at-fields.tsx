'use client';

import { type ReactNode, use, useLayoutEffect, useState } from 'react';
import { useT } from '@/lib/core/i18n/client';
import { type Remedy, type Text, withSentence } from '@/lib/core/text';
import { PlaceContext } from './form';
import { Notice } from './notice';

interface Props {
  error: { code: string; text: Text; remedy?: Remedy; seen?: string; fields?: Record<string, Text> };
  kind: 'error' | 'warning';
  /** The whole error, for when the fields do not say it all. */
  children: ReactNode;
}

/** Moves each message to its field, and shows only what the fields do not say. */
export function AtFields({ error, kind, children }: Props): ReactNode {
  const t = useT();
  const place = use(PlaceContext);
  const [unplaced, setUnplaced] = useState<string[]>([]);
  const { code, text, remedy, seen, fields } = error;
  // Such an error only says that the fields are wrong, and its evidence repeats them under their internal names.
  const isList = code.endsWith('INVALID');
  const isRepeated = Object.values(fields ?? {}).some(({ en }) => en === text.en);
  const detail = seen ? { en: `(${seen})`, zh: `（${seen}）` } : undefined;
  const messages = JSON.stringify(
    Object.entries(fields ?? {}).map(([path, own]) => [
      path,
      t(isRepeated ? withSentence(withSentence(own, remedy), detail) : own),
    ]),
  );
  useLayoutEffect(() => {
    const { rest, clear } = place(Object.fromEntries(JSON.parse(messages)));
    setUnplaced(rest);
    return clear;
  }, [messages, place]);
  const lines = [...new Set(unplaced)];
  return (
    <>
      {isList && lines.length > 0 ? <Notice kind={kind} title={lines.join('\n')} /> : null}
      {!isList && (!isRepeated || lines.length > 0) ? children : null}
    </>
  );
}
