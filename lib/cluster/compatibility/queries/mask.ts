// An allow-list: a server's text can quote anything, so only words that are known to be harmless stay.
import { metricNames } from '@/lib/core/dolphindb/perf-columns';
import { capabilities } from '@/lib/protocols/dolphindb/capabilities';
import { LANGUAGE, PROSE, TAGS } from './vocabulary';

const MASK = '…';
const MOST_READ = 20_000;
const MOST_KEPT = 400;

/** Deck's own names for DolphinDB's functions and columns. */
const identifiers = new Set([
  ...LANGUAGE,
  ...metricNames,
  ...Object.entries(capabilities).flatMap(([name, { columns, optional, occasional }]) => [
    name,
    ...Object.keys({ ...columns, ...optional, ...occasional }).flatMap((each) => each.split('|')),
  ]),
]);
const prose = new Set(PROSE);

/** An apostrophe inside a word opens no quotation. One that is never closed runs to the end. */
const QUOTED =
  /"(?:[^"\\]|\\.)*"?|(?<!\p{L})'((?:[^'\\]|\\.|(?<=\p{L})'(?=\p{L}))*)'?|`\S*|\[([^\]]*)\]?|\{[^}]*\}?|“[^”]*”?|‘[^’]*’?/su;
/** The only numbers that stay. */
const FIXED = new RegExp(
  `\\[line #\\d{1,2}\\]|RefId: ?S\\d{5}\\b|(?<=\\s)\\d(?:~\\d)? argument(?:\\(s\\)|s)?(?![\\w/])|argument\\(s\\)|<(?:${TAGS.join('|')})>|=>`,
  'u',
);
const WORD = /(?:[^\s(),"'`[{“‘]|(?<=\p{L})')+/u;
const TOKEN = new RegExp(`(${FIXED.source})|${QUOTED.source}|(${WORD.source})|([\\s(),])`, 'gsu');

/** Returns the name of a function or column that Deck knows, and the mask for any other. */
export const maskIdentifier = (name: string): string => (identifiers.has(name) ? name : MASK);

/** Masks texts for one cluster. */
export class Mask {
  private readonly names = new Set<string>();

  /** Hides these names too where they happen to be words of the allow-list, such as a table called `error`. */
  hide(names: Iterable<string>): void {
    for (const name of names) for (const part of name.toLowerCase().split(/[^\w'-]+/)) this.names.add(part);
  }

  /** Quoted text is usually a value, so it stays only if it is one of the `used` functions and columns of the query. */
  text(text: string, used: string[] = []): string {
    const kept = [...text.slice(0, MOST_READ).matchAll(TOKEN)]
      .map(([, fixed, single, bracketed, word, gap]) => {
        if (word) return this.word(word);
        const quoted = single ?? bracketed ?? '';
        return fixed ?? gap ?? `[${used.includes(quoted) ? this.identifier(quoted) : MASK}]`;
      })
      .join('')
      .replace(/\s+/g, ' ')
      .replace(/(?:\[…\]|…)(?:[ ,.:;]*(?:\[…\]|…))+/g, MASK)
      .trim();
    // DolphinDB puts the statement first and the reason last.
    return kept.length > MOST_KEPT ? MASK + kept.slice(-MOST_KEPT) : kept;
  }

  private identifier(name: string): string {
    return this.names.has(name.toLowerCase()) ? MASK : maskIdentifier(name);
  }

  /** A word is judged whole, so no part of a path or an address stays. */
  private word(word: string): string {
    const end = /[.:;!?]$/.exec(word)?.[0] ?? '';
    const core = word.slice(0, word.length - end.length);
    const lower = core.toLowerCase();
    if (!core) return end;
    return (prose.has(lower) && !this.names.has(lower) ? core : this.identifier(core)) + end;
  }
}

/** Returns the number that a version begins with. A custom build may add anything to it. */
export const maskVersion = (version: string): string =>
  /^\d\.\d\d(\.\d{1,3}){1,2}/.exec(version)?.[0] ?? MASK;
