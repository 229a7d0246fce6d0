import { checkOf } from '@/lib/alerts/checks/list';
import { subjectLabel } from '@/lib/alerts/words';
import { actorName } from '@/lib/core/format/actor-name';
import { type Locale, pick } from '@/lib/core/text';
import { outcomeOf, outcomeWords } from '@/lib/platform/audit/outcomes';
import {
  auditNote,
  auditPairs,
  auditRemarks,
  auditSentence,
  labelled,
  type Pair,
} from '@/lib/platform/audit/sentences';
import type { AuditEntry } from '@/lib/platform/db/generated/client';

/** An audit entry in the reader's language, for the page, the export and the search. */
export interface ShownEntry {
  id: number;
  at: string;
  action: string;
  user: string;
  address: string;
  cluster: string;
  sentence: string;
  /** The cluster, unless the sentence names it, the reason and the replaced values. It only repeats other fields. */
  context: string;
  outcome: string;
  outcomeWord: string;
  note: string;
  pairs: Pair[];
  runId: string | undefined;
}

/** Alerts and their rules are recorded as the rule's code, followed by the subject. */
function plainName({ action, objectName, objectType }: AuditEntry, locale: Locale): string | null {
  if (objectType === 'cluster' || !objectName || !/^alert(-rule)?\./.test(action)) return objectName;
  const [rule = '', ...subject] = objectName.split(' ');
  const name = checkOf(rule)?.name[locale] ?? rule;
  return [`“${name}”`, subjectLabel(subject.join(' '))[locale]].filter(Boolean).join(' · ');
}

export const detailsOf = ({ details }: AuditEntry): Record<string, unknown> =>
  (details ?? {}) as Record<string, unknown>;

export function shownEntry(entry: AuditEntry, locale: Locale): ShownEntry {
  const { id, action } = entry;
  const details = detailsOf(entry);
  const happened = { action, objectName: plainName(entry, locale), details };
  const cluster = (entry.objectType === 'cluster' && entry.objectName) || '';
  const sentence = auditSentence(happened, locale);
  const outcome = outcomeOf(entry);
  return {
    id,
    at: entry.at.toISOString(),
    action,
    user: pick(actorName(entry.userName), locale),
    address: entry.address ?? '',
    cluster,
    sentence,
    context: [...(sentence.includes(cluster) ? [] : [cluster]), ...auditRemarks(happened, locale)].join(
      ' · ',
    ),
    outcome,
    outcomeWord: outcomeWords[outcome]?.[locale] ?? outcome,
    note: auditNote(happened, locale),
    pairs: auditPairs({ ...happened, details: { ...details, note: undefined } }, locale),
    runId: typeof details.runId === 'string' ? details.runId : undefined,
  };
}

/** Removes the differences that a search ignores: case, spacing and the style of quotation marks. */
export const folded = (text: string): string =>
  text.toUpperCase().replace(/\s+/g, ' ').replace(/[“”]/g, '"').replace(/[‘’]/g, "'");

/** Yields the texts that an entry shows in either language. A search matches if one of them contains its text. */
export function* textsOf(entry: AuditEntry): Generator<string> {
  yield* [entry.userName, entry.objectName ?? '', entry.action];
  for (const locale of ['en', 'zh'] as const) {
    const { user, address, sentence, outcomeWord, note, pairs } = shownEntry(entry, locale);
    yield* [user, address, sentence, outcomeWord, note, ...pairs.map((pair) => labelled(pair, locale))];
  }
}

/** Returns whether an entry shows a text, which must be folded. */
export function shows(entry: AuditEntry, wanted: string): boolean {
  for (const text of textsOf(entry)) if (folded(text).includes(wanted)) return true;
  return false;
}
