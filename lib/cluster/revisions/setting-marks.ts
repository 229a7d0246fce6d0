import { entriesIn } from '@/lib/core/config/edit';
import { kindOf } from '@/lib/core/config/edit-session';
import { entryChanges } from '@/lib/core/config/merge';
import type { Finding } from '@/lib/core/findings/finding';
import { mergeFindings } from '@/lib/core/findings/merge-findings';
import type { Text } from '@/lib/core/text';

/** A finding at the setting that causes it. */
export interface SettingMark {
  /** The key of the config file. */
  file: string;
  /** The left side of the entry. */
  key: string;
  finding: Finding;
  /** The user's edits cause it. */
  isNew: boolean;
}

/** A config file as it was checked, and as it was before the edits. */
interface CheckedFile {
  key: string;
  text: string;
  base?: string;
}

type Setting = Pick<SettingMark, 'file' | 'key'>;

const nameOf = ({ key }: Setting): string => key.slice(key.lastIndexOf('.') + 1);

/**
 * Returns the settings to mark for errors and new warnings. A new finding goes to the edit that causes it, even if
 * it points at another line: a cache that no longer fits marks the lowered maxMemSize.
 */
export function settingMarks(
  files: readonly CheckedFile[],
  findings: readonly Finding[],
  isNew: (finding: Finding) => boolean = () => false,
): SettingMark[] {
  const entries = new Map(files.map(({ key, text }) => [key, entriesIn(kindOf(key), text)]));
  const edits = files.flatMap(({ key: file, text, base = text }) =>
    entryChanges(kindOf(file), base, text).map(({ name: key }) => ({ file, key })),
  );
  const isOneEdit = new Set(edits.map(nameOf)).size === 1;
  const causesOf = (finding: Finding): Setting[] => {
    const { file = '', line, parameters = [] } = finding;
    const own = (entries.get(file) ?? []).flatMap((at) => (at.line === line ? { file, key: at.key } : []));
    if (!isNew(finding) || edits.some((edit) => edit.file === file && edit.key === own[0]?.key)) return own;
    const names = [...own.map(nameOf), ...parameters];
    const named = edits.filter((edit) => names.includes(nameOf(edit)));
    if (named.length > 0) return named;
    return isOneEdit ? edits : own;
  };
  return findings
    .filter((each) => each.severity === 'error' || (each.severity === 'warning' && isNew(each)))
    .flatMap((finding) => causesOf(finding).map((cause) => ({ ...cause, finding, isNew: isNew(finding) })));
}

/** What a field says about one problem. */
export interface FieldMessage {
  text: Text;
  isError: boolean;
}

const sentence = ({ en, zh }: Text): Text => ({
  en: /[.?]$/.test(en) ? en : `${en}.`,
  zh: /[。？]$/.test(zh) ? zh : `${zh}。`,
});

function alsoOn(names: string[]): Text | undefined {
  if (names.length === 0) return undefined;
  const more = names.length - 3;
  return {
    en: `Also on ${names.slice(0, 3).join(', ')}${more > 0 ? ` and ${more} more` : ''}`,
    zh: `${names.slice(0, 3).join('、')}${more > 0 ? ` 等 ${names.length} 处` : ' '}也有此问题`,
  };
}

/** Returns each problem of one field once, however many nodes have it. Warnings wait until the errors are fixed. */
export function fieldMessages(marks: readonly SettingMark[]): FieldMessage[] {
  const all = marks.map(({ finding }) => finding);
  const errors = all.filter(({ severity }) => severity === 'error');
  return mergeFindings(errors.length > 0 ? errors : all).map(
    ({ message, remedy, severity, similar = [] }) => {
      const others = [...new Set(similar.flatMap(({ alias, host }) => alias ?? host ?? []))];
      const parts = [message, alsoOn(others), remedy].flatMap((part) => (part ? sentence(part) : []));
      return {
        text: { en: parts.map(({ en }) => en).join(' '), zh: parts.map(({ zh }) => zh).join('') },
        isError: severity === 'error',
      };
    },
  );
}
