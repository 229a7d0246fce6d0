import { knownNames, parameter } from './catalogue';
import type { DocumentKind } from './document';
import { entriesIn, setEntry } from './edit';

const HIDDEN = '***';

/** How a name looks that holds a secret, for those that the catalogue does not know: of other versions, of plugins, misspelt ones. */
const LOOKS_SECRET = /passw|pwd|secret|token|credential|(?:access|private|api|encrypt\w*)_?key/i;

/** Fields that say what the parameter named beside them is. */
const VALUES = new Set(['value', 'stored', 'group', 'base', 'mine', 'theirs', 'before', 'after']);

/** Returns a parameter's name without the node that it is for: `dn1.workerNum` is `workerNum`. */
const nameOf = (key: string) => key.slice(key.lastIndexOf('.') + 1).trim();

/** Returns whether the values of a parameter are secret (passwords, tokens, access keys), by the catalogue, else by its name; the key may begin with a node's alias. */
export function isSecret(key: string): boolean {
  const name = nameOf(key);
  const known = parameter(name);
  return known ? known.sensitive !== undefined : LOOKS_SECRET.test(name);
}

/** Returns a text that is another one whenever other names count as secret. */
export function secretRule(): string {
  return [LOOKS_SECRET.source, ...knownNames().filter(isSecret)].join(' ');
}

/** Returns a parameter's value for people, hidden when it is a secret. */
export function shownValue(key: string, value: string): string {
  return isSecret(key) ? HIDDEN : value;
}

/**
 * Returns JSON with every string changed but the names in it. `name` is the parameter or property whose value the string is; texts have names of their own in
 * their lines.
 */
export function mapStrings<T>(value: T, change: (text: string, name: string) => string): T {
  const walk = (item: unknown, name: string, about?: string): unknown => {
    if (typeof item === 'string') return change(item, name);
    if (Array.isArray(item)) return item.map((each) => walk(each, name, about));
    if (!isPlain(item)) return item;
    const owner = typeof item.name === 'string' ? nameOf(item.name) : about;
    const under = (key: string) => (owner !== undefined && VALUES.has(key) ? owner : nameOf(key));
    return Object.fromEntries(
      Object.entries(item).map(([key, each]) => [
        key,
        key === 'name' && typeof each === 'string' ? each : walk(each, under(key), owner),
      ]),
    );
  };
  return walk(value, '') as T;
}

function isPlain(item: unknown): item is Record<string, unknown> {
  if (item === null || typeof item !== 'object') return false;
  const prototype = Object.getPrototypeOf(item);
  return prototype === Object.prototype || prototype === null;
}

type Replace = (value: string, name: string) => string;

/** The value is the rest of the line, as servers read it; a line that is commented out counts as well. */
function inLine(line: string, replace: Replace): string {
  for (const { 0: name, index } of line.matchAll(/\b\w+(?=[ \t]*=)/g)) {
    if (!isSecret(name)) continue;
    const rest = line.slice(line.indexOf('=', index) + 1);
    const value = rest.trim();
    if (value === '') return line;
    const start = line.length - rest.trimStart().length;
    return line.slice(0, start) + replace(value, name) + line.slice(start + value.length);
  }
  return line;
}

/**
 * Returns documents, specs, plans, differences or any other JSON with every secret value replaced, wherever it stands: in a line `name=value` of a text, under
 * its name, or beside it. Nothing else changes.
 */
export function replaceSecrets<T>(from: T, replace: Replace): T {
  return mapStrings(from, (text, name) => {
    if (text === '') return text;
    if (isSecret(name)) return replace(text, name);
    return LOOKS_SECRET.test(text) ? text.replace(/[^\r\n]+/g, (line) => inLine(line, replace)) : text;
  });
}

/** Returns the same with `***` for every secret value. */
export function hideSecrets<T>(from: T): T {
  return replaceSecrets(from, () => HIDDEN);
}

const LINE = /[^\r\n]+/g;

/** Restores unchanged masked lines, including comments and keys that occur several times. */
function withHiddenLines(edited: string, now: string): string {
  const originals = new Map<string, string[]>();
  for (const [line] of now.matchAll(LINE)) {
    const masked = hideSecrets(line);
    if (masked !== line) originals.set(masked, [...(originals.get(masked) ?? []), line]);
  }
  // If a repeated line was added or removed, nothing says which of the values it stands for.
  const count = (line: string) => [...edited.matchAll(LINE)].filter(([each]) => each === line).length;
  for (const [masked, lines] of originals) if (count(masked) !== lines.length) originals.delete(masked);
  return edited.replace(LINE, (line) => originals.get(line)?.shift() ?? line);
}

/** Returns an edited document with the secrets that are there `now` where it has only `***`: a text may come from where they are hidden. */
export function withHidden(kind: DocumentKind, edited: string, now: string): string {
  const present = new Map(entriesIn(kind, now).map(({ key, value }) => [key, value]));
  const restored = withHiddenLines(edited, now);
  return entriesIn(kind, restored)
    .filter(({ key, value }) => value === HIDDEN && isSecret(key))
    .reduce((text, { key, line }) => setEntry(kind, text, key, present.get(key) ?? HIDDEN, line), restored);
}

/** Returns the keys of the entries that have `***` in place of a secret. */
export function maskedKeys(kind: DocumentKind, text: string): string[] {
  return entriesIn(kind, text)
    .filter(({ key, value }) => secretsIn(`${key}=${value}`).includes(HIDDEN))
    .map(({ key }) => key);
}

/** Returns the secret values that documents, specs or plans hold, each once. */
export function secretsIn(from: unknown): string[] {
  const found = new Set<string>();
  replaceSecrets(from, (value) => {
    found.add(value);
    return value;
  });
  return [...found];
}
