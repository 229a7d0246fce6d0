import type { Difference } from '@/lib/core/changes/differences';
import { type Locale, pick, type Text } from '@/lib/core/text';
import { sentences } from './action-words';
import { changedWords, detailWords, pathWords, valueWords } from './details';
import { ownWord } from './own-words';
import { signInReason } from './sign-in-reasons';

/** An audit action, such as `host.create`. A host fix is named after the finding that offers it. */
export type AuditAction = keyof typeof sentences | `host.fix.${string}`;

type Details = Record<string, unknown>;
export type Pair = [label: string, value: string];

interface Happened {
  action: string;
  objectName?: string | null;
  details?: Details;
}

const placeholder = /\{(\w+)\}/g;
/** Details that a link, a name or the sentence already shows. */
const unshown = new Set(['runId', 'requestId', 'upgradeId', 'title', 'id', 'attempted']);

export const labelled = ([label, value]: Pair, locale: Locale): string =>
  `${label}${locale === 'zh' ? '：' : ': '}${value}`;

/** One action covers all changes of a user. */
function userChange(details: Details): Text | undefined {
  if (details.passwordChanged === true)
    return { en: 'Set a new password for {name}', zh: '重设用户 {name} 的密码' };
  if (details.disabled === true) return { en: 'Disable user {name}', zh: '停用用户 {name}' };
  if (details.disabled === false) return { en: 'Enable user {name}', zh: '启用用户 {name}' };
  return 'role' in details ? { en: 'Change the roles of {name}', zh: '修改用户 {name} 的角色' } : undefined;
}

function sentenceOf(action: string, details: Details): Text {
  const own = (sentences as Record<string, Text>)[action] ?? { en: action, zh: action };
  if (action === 'user.update') return userChange(details) ?? own;
  if (action !== 'access.denied' || typeof details.attempted !== 'string') return own;
  const attempted = sentenceOf(details.attempted, {});
  return { en: labelled([own.en, attempted.en], 'en'), zh: labelled([own.zh, attempted.zh], 'zh') };
}

/** Returns the detail that fills each placeholder. A refusal knows only the `object` of its request, which fills the first gap. */
function sourcesOf(sentence: Text, values: Details): Map<string, string> {
  const sources = new Map<string, string>();
  let spare = ['object'];
  for (const [, key = ''] of sentence.en.matchAll(placeholder)) {
    const source = [key, ...(key === 'title' ? ['kind'] : []), ...spare].find(
      (each) => (values[each] ?? null) !== null,
    );
    if (source) sources.set(key, source);
    if (source === 'object' || (source && values[source] === values.object)) spare = [];
  }
  return sources;
}

/** Describes an audit entry in one sentence. Unknown values become `…`, so that a bare action also has a label. */
export function auditSentence({ action, objectName, details = {} }: Happened, locale: Locale): string {
  const values: Details = { ...details, name: objectName };
  const sentence = sentenceOf(action, details);
  const sources = sourcesOf(sentence, values);
  const filled = (language: Locale): string =>
    sentence[language].replace(placeholder, (_, key: string) => {
      const value = values[sources.get(key) ?? key] ?? '…';
      return valueWords(key === 'requester' ? ownWord(action, key, value) : value, language);
    });
  return locale === 'en' ? filled('en') : pick({ en: filled('en'), zh: filled('zh') }, locale);
}

/** `cluster.rescan` stores `changes` of another shape. */
export const isDifference = (value: unknown): value is Difference =>
  Array.isArray((value as Partial<Difference> | null)?.field);

const differencesIn = ({ changes }: Details): Difference[] =>
  Array.isArray(changes) ? changes.filter(isDifference) : [];

function changePair({ field, before, after }: Difference, locale: Locale): Pair {
  const side = (value: unknown): string =>
    valueWords(value, locale, field.at(-1)) || pick({ en: 'none', zh: '无' }, locale);
  return [pathWords(field, locale) || detailWords('changed')[locale], `${side(before)} → ${side(after)}`];
}

const reasonOf = ({ action, details = {} }: Happened): unknown =>
  details.reason ?? (action === 'session.sign-in' ? signInReason(details.code) : undefined);

/** Returns the remaining details as label and value pairs, omitting those already in the sentence. */
export function auditPairs(happened: Happened, locale: Locale): Pair[] {
  const { action, objectName, details = {} } = happened;
  const values = { ...details, name: objectName };
  const mentioned = new Set(sourcesOf(sentenceOf(action, details), values).values());
  if (mentioned.has('title')) mentioned.add('kind');
  if (mentioned.has('name') && details.object === objectName) mentioned.add('object');
  const changes = differencesIn(details);
  // Second approval reads these details of a user. They repeat the sentence and the changes.
  if (action === 'user.update')
    for (const key of ['passwordChanged', ...(changes.length > 0 ? ['role', 'promoted', 'disabled'] : [])])
      mentioned.add(key);
  return Object.entries({ ...details, reason: reasonOf(happened) }).flatMap(([key, value]): Pair[] => {
    if (mentioned.has(key) || unshown.has(key)) return [];
    if (key === 'changes' && changes.length > 0) return changes.map((each) => changePair(each, locale));
    const words =
      (key === 'changed' || key === 'invalid') && Array.isArray(value)
        ? changedWords(value, locale)
        : valueWords(ownWord(action, key, value), locale, key);
    return words === '' ? [] : [[pick(detailWords(key), locale), words]];
  });
}

/** Returns what belongs on an entry's first line after its sentence: the reason, the replaced values and a new user's role or a comment. */
export function auditRemarks(happened: Happened, locale: Locale): string[] {
  const changes = differencesIn(happened.details ?? {});
  // Every field of a new or deleted object differs. An environment that is set or cleared only looks like that.
  const isEdit =
    happened.action === 'cluster.environment' ||
    (changes.some(({ before }) => before !== null) && changes.some(({ after }) => after !== null));
  const edits = isEdit ? changes.map((each) => labelled(changePair(each, locale), locale)) : [];
  const key = happened.action === 'user.create' ? 'role' : 'comment';
  const value = valueWords(ownWord(happened.action, key, happened.details?.[key]), locale);
  const main = value && labelled([detailWords(key)[locale], value], locale);
  return [valueWords(reasonOf(happened), locale), ...edits, main].filter(Boolean);
}

/** Returns the note or ticket that came with a change. */
export const auditNote = ({ details }: Happened, locale: Locale): string => valueWords(details?.note, locale);
