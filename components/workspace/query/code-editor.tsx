'use client';

import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  completionStatus,
  moveCompletionSelection,
  selectedCompletionIndex,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { EditorState, Prec } from '@codemirror/state';
import { EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { useEffect, useRef } from 'react';
import type { NamedTable } from '@/lib/workspace/query/named-tables';
import { colours, completing, completingColumns, dolphindb, type Word } from './language';

export interface EditorProps {
  label: string;
  value: string;
  onChange: (text: string) => void;
  /** Called on Ctrl+Enter. */
  onRun?: () => void;
  /** Receives the selection, padded to keep its line numbers. Empty without a selection. */
  onSelect?: (text: string) => void;
  words?: Word[];
  /** As high as its script, with long lines wrapped. */
  fits?: boolean;
  /** Focuses the editor on mount. */
  focused?: boolean;
  /** Returns the columns of a table that the script loads. */
  columnsOf?: (table: NamedTable) => Promise<Word[]>;
}

const refresh = EditorView.theme({
  '&': { fontSize: '13px', height: '100%' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: '1.5' },
  '.cm-content': { caretColor: 'var(--ink)', padding: '8px 0' },
  '.cm-gutters': { background: 'transparent', color: 'var(--muted)', border: 'none' },
  '.cm-activeLine': { background: 'transparent' },
  '&.cm-focused .cm-activeLine': { background: 'var(--raised)' },
  '.cm-content ::selection, .cm-content::selection': { background: 'var(--starting-ground)' },
  '.cm-tooltip': { background: 'var(--panel)', color: 'var(--ink)', border: '1px solid var(--line-strong)' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    background: 'var(--accent)',
    color: 'var(--accent-ink)',
  },
  '.cm-completionDetail': { color: 'inherit', opacity: '0.8' },
});

/** Returns the selection, padded with blank lines so that the server's errors have the right line numbers. */
function selected({ doc, selection: { main } }: EditorState): string {
  if (main.empty) return '';
  return '\n'.repeat(doc.lineAt(main.from).number - 1) + doc.sliceString(main.from, main.to);
}

/** Accepts the selected completion, or the first one. */
function complete(view: EditorView): boolean {
  if (completionStatus(view.state) !== 'active') return false;
  if (selectedCompletionIndex(view.state) === null) moveCompletionSelection(true)(view);
  acceptCompletion(view);
  return true;
}

/** An editor for DolphinDB's language. Tab accepts a completion if any are offered, and otherwise moves the focus as in any field. */
export default function CodeEditor(props: EditorProps) {
  const { label, value } = props;
  const position = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const latest = useRef(props);
  latest.current = props;
  useEffect(() => {
    const run = () => {
      latest.current.onRun?.();
      return latest.current.onRun !== undefined;
    };
    const state = EditorState.create({
      doc: latest.current.value,
      extensions: [
        Prec.highest(
          keymap.of([
            { key: 'Mod-Enter', run },
            { key: 'Tab', run: complete },
          ]),
        ),
        [
          lineNumbers(),
          highlightActiveLine(),
          history(),
          indentOnInput(),
          bracketMatching(),
          closeBrackets(),
        ],
        [dolphindb, colours, refresh],
        latest.current.fits ? EditorView.lineWrapping : [],
        autocompletion({
          // Enter inserts a newline unless a completion is selected.
          selectOnOpen: false,
          override: [
            completing(() => latest.current.words ?? []),
            completingColumns(async (table) => latest.current.columnsOf?.(table) ?? []),
          ],
        }),
        keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap]),
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        EditorView.updateListener.of((update) => {
          if (update.docChanged) latest.current.onChange(update.state.doc.toString());
          if (update.selectionSet || update.docChanged) latest.current.onSelect?.(selected(update.state));
        }),
      ],
    });
    const editor = new EditorView({ state, parent: position.current as HTMLDivElement });
    view.current = editor;
    if (latest.current.focused) editor.focus();
    return () => editor.destroy();
  }, [label]);
  useEffect(() => {
    const editor = view.current;
    const now = editor?.state.doc.toString();
    if (editor && now !== value) editor.dispatch({ changes: { from: 0, to: now?.length, insert: value } });
  }, [value]);
  if (props.fits) return <div ref={position} className="font-mono" />;
  // Initially ten lines high.
  return <div ref={position} className="h-53 min-h-16 resize-y overflow-hidden font-mono" />;
}
