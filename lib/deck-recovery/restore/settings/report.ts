// Names what a restore kept, and what an administrator must confirm.
import { isDeepStrictEqual } from 'node:util';
import { sha256 } from '@/lib/core/hashes/sha256';
import { show } from '@/lib/core/show';
import type { Locale, Text } from '@/lib/core/text';
import type { SettingChange } from '@/lib/platform/settings/restore-hold';
import type { Merge } from '../merge';
import type { Difference } from './compare';
import type { Protective, SettingGroup, Values } from './types';

export interface Place extends Pick<SettingChange, 'title' | 'path' | 'cluster' | 'provider'> {
  /** Identifies the row or the setting. */
  key: string;
}

export function placeOf(
  { restored }: Merge,
  key: string,
  subject: Omit<SettingGroup, 'fields'>,
  values: Values,
  clusterId?: unknown,
): Place {
  const title = subject.title(values);
  const { path } = subject;
  const row = restored.Cluster?.find(({ id }) => id === clusterId);
  if (!row) return { key, title, path };
  return {
    key,
    title: { en: `${title.en} (${row.name})`, zh: `${title.zh}（${row.name}）` },
    path: path.startsWith('/') ? path : `/clusters/${row.id}${path && '/'}${path}`,
    cluster: { id: String(row.id), name: String(row.name) },
  };
}

const NAMED = ['Cluster', 'Host', 'Credential', 'OffsiteTarget', 'AlertChannel'] as const;
const none: Text = { en: 'none', zh: '无' };

/** Replaces ids with names. Of an object, shows only the members in which it differs from `other`. */
function valueText(merge: Merge, locale: Locale, value: unknown, other?: unknown): string {
  if (Array.isArray(value))
    return value.map((each) => valueText(merge, locale, each)).join(', ') || none[locale];
  if (value && typeof value === 'object') {
    const members = Object.entries(value)
      .filter(([name, member]) => !isDeepStrictEqual(member, Object(other)[name]))
      .map(([name, member]) => `${name}=${valueText(merge, locale, member, Object(other)[name])}`);
    return `(${members.join('; ')})`;
  }
  const rows = NAMED.flatMap((name) => [...(merge.restored[name] ?? []), ...(merge.replaced[name] ?? [])]);
  return show(String(rows.find(({ id }) => id === value)?.name ?? value ?? '')) || none[locale];
}

const isHidden = ({ form }: Protective): boolean => form === 'secret' || form === 'private-json';

function shown(merge: Merge, field: Protective, value: unknown, other?: unknown): Text {
  if (isHidden(field)) return { en: 'as before the restore', zh: '与恢复前相同' };
  if (field.form === 'switch') return value ? { en: 'on', zh: '开启' } : { en: 'off', zh: '关闭' };
  return { en: valueText(merge, 'en', value, other), zh: valueText(merge, 'zh', value, other) };
}

function sentence(merge: Merge, { field, backup, later, value, needsConfirmation }: Difference): Text {
  const { label } = field;
  if (!needsConfirmation) {
    const { en, zh } = shown(merge, field, value);
    return { en: `${label.en}: ${en}.`, zh: `${label.zh}：${zh}。` };
  }
  if (isHidden(field))
    return { en: `${label.en}: the later change is undone.`, zh: `${label.zh}：备份之后的修改已还原。` };
  const old = shown(merge, field, backup, later);
  const last = shown(merge, field, later, backup);
  return value === backup
    ? {
        en: `${label.en}: changed back from ${last.en} to ${old.en}.`,
        zh: `${label.zh}：已从 ${last.zh} 还原为 ${old.zh}。`,
      }
    : {
        en: `${label.en}: still ${last.en}, although the backup has ${old.en}.`,
        zh: `${label.zh}：沿用 ${last.zh}，备份中为 ${old.zh}。`,
      };
}

const joined = (texts: Text[]): Text => ({
  en: texts.map(({ en }) => en).join(' '),
  zh: texts.map(({ zh }) => zh).join(''),
});

export function note({ notes }: Merge, { title }: Place, ...sentences: Text[]): void {
  notes.push(joined([{ en: `${title.en}:`, zh: `${title.zh}：` }, ...sentences]));
}

/** Puts a change on the list that an administrator confirms. The same `change` has the same id in every restore. */
export function ask(
  { changes }: Merge,
  { key, ...place }: Place,
  change: unknown,
  ...sentences: Text[]
): void {
  changes.push({ id: sha256(JSON.stringify([key, change])), ...place, detail: joined(sentences) });
}

/** A digest of a secret would let it be guessed. */
const withoutSecrets = ({ name, field, backup, later, value }: Difference): unknown[] =>
  isHidden(field) ? [name] : [name, backup, later, value];

const stricter: Text = { en: 'The stricter setting stays.', zh: '沿用更严格的设置。' };

/** `effects` end the text of what needs confirmation. */
export function report(merge: Merge, place: Place, differences: Difference[], ...effects: Text[]): void {
  const kept = differences.filter((each) => !each.needsConfirmation);
  const open = differences.filter((each) => each.needsConfirmation);
  const describe = (each: Difference): Text => sentence(merge, each);
  if (kept.length > 0) note(merge, place, stricter, ...kept.map(describe));
  if (open.length > 0) ask(merge, place, open.map(withoutSecrets), ...open.map(describe), ...effects);
}
