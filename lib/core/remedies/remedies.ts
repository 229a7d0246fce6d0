// Default remedies by code. They are added where data leaves the server, so stored data and plans never hold them.
// The table is too large for a page's JavaScript: no client component may import this file.
import { isUnexpected, messageAndRemedy, toAppError } from '@/lib/core/errors/errors';
import { type Locale, type Remedy, targetsOf } from '@/lib/core/text';
import access from './access.json';
import backups from './backups.json';
import checks from './checks.json';
import clusters from './clusters.json';
import deck from './deck.json';
import hosts from './hosts.json';
import monitoring from './monitoring.json';
import nodes from './nodes.json';
import upgrades from './upgrades.json';

interface Entry extends Record<Locale, string> {
  targets?: string[];
  otherCluster?: boolean;
  /** Beside a note this would only be clutter, so it appears with errors and warnings, and in the code reference. */
  notForNotes?: boolean;
}

const SUBJECTS: Record<string, Entry>[] = [
  access,
  backups,
  checks,
  clusters,
  deck,
  hosts,
  monitoring,
  nodes,
  upgrades,
];
const TABLE = new Map(SUBJECTS.flatMap((subject) => Object.entries(subject)));

/** Returns the remedy for an error or finding that has none of its own. */
export function defaultRemedy(code: string, isNote = false): Remedy | undefined {
  const entry = TABLE.get(isUnexpected(code) ? 'UNEXPECTED' : code);
  if (!entry || (isNote && entry.notForNotes)) return undefined;
  return { en: entry.en, zh: entry.zh, ...targetsOf(entry as Remedy) };
}

/** Returns the default remedies of some codes, for findings that a page computes in the browser. */
export function defaultRemedies(codes: Iterable<string>): Record<string, Remedy | undefined> {
  return Object.fromEntries([...codes].map((code) => [code, defaultRemedy(code)]));
}

/** Returns the message and remedy of anything thrown, for displays that show a single text. */
export function textWithRemedy(thrown: unknown): Remedy {
  const { code, text, detail } = toAppError(thrown);
  return messageAndRemedy({ text, detail: { remedy: detail.remedy ?? defaultRemedy(code) } });
}

type Fields = Record<string, unknown>;

const isPlain = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

const isText = (value: unknown): boolean => isPlain(value) && 'en' in value && 'zh' in value;

/** Recognises a finding or a public error by its shape. */
function missingRemedy({ remedy, rule, severity, message, code, text }: Fields): Remedy | undefined {
  if (remedy) return undefined;
  if (typeof rule === 'string' && isText(message)) return defaultRemedy(rule, severity === 'info');
  return typeof code === 'string' && isText(text) ? defaultRemedy(code) : undefined;
}

function inList(list: unknown[]): unknown[] {
  let result = list;
  list.forEach((item, at) => {
    const completed = withRemedies(item);
    if (Object.is(completed, item)) return;
    if (result === list) result = [...list];
    result[at] = completed;
  });
  return result;
}

function inObject(fields: Fields): Fields {
  const remedy = missingRemedy(fields);
  let result = remedy ? { ...fields, remedy } : fields;
  for (const key in fields) {
    const completed = withRemedies(fields[key]);
    if (!Object.is(completed, fields[key])) result = { ...result, [key]: completed };
  }
  return result;
}

/**
 * Returns `value` with a default remedy on every error and finding in it that has none, at any depth. It changes
 * nothing in place, and copies only the parts that gain a remedy.
 */
export function withRemedies<T>(value: T): T {
  if (Array.isArray(value)) return inList(value) as T;
  return isPlain(value) ? (inObject(value) as T) : value;
}
