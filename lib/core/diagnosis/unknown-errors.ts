/** Errors that Deck does not recognise, and that differ only in their names and numbers. */
export interface ErrorGroup {
  /** A lower bound, if the log has more than `MAX_GROUPS` kinds of error. */
  count: number;
  /** The last of them, unmasked, and its line, counted from 1. */
  line: string;
  lineNumber: number;
}

const MAX_GROUPS = 400;
const SHAPE_CHARS = 400;
const QUOTED = /(?<!\w)'[^']*'|"[^"]*"|(?<!^)\[[^[\] ]*\]/g;
/** A word with a digit or a slash is a number, an id, an alias, an address or a path. */
const WORD = /RefId\W*\w+|[\w.-]*\/[^\s,\]]*|[\w.-]+/g;

const shapeOf = (message: string): string =>
  message
    .slice(0, SHAPE_CHARS)
    .replace(QUOTED, '#')
    .replace(WORD, (word) => (/[\d/]/.test(word) && !word.startsWith('RefId') ? '#' : word))
    .replace(/#[#,\s]*/g, '#')
    .slice(0, SHAPE_CHARS / 2);

/** Counts errors by their shape, in constant memory. */
export class UnknownErrors {
  total = 0;
  private groups = new Map<string, ErrorGroup & { missed: number }>();
  /** How often a dropped group may have occurred. New groups start from here, so that a late flood is not dropped too. */
  private missed = 0;

  add(message: string, line: string, lineNumber: number): void {
    this.total++;
    const shape = shapeOf(message);
    const { count, missed } = this.groups.get(shape) ?? { count: 0, missed: this.missed };
    this.groups.set(shape, { count: count + 1, missed, line, lineNumber });
    if (this.groups.size <= MAX_GROUPS) return;
    const ranked = [...this.groups].sort(([, a], [, b]) => b.count + b.missed - a.count - a.missed);
    const [, dropped] = ranked.splice(MAX_GROUPS / 2)[0] ?? [];
    if (dropped) this.missed = dropped.count + dropped.missed;
    this.groups = new Map(ranked);
  }

  /** Among equally frequent ones, the newest comes first. */
  mostFrequent(limit: number): ErrorGroup[] {
    return [...this.groups.values()]
      .sort((a, b) => b.count - a.count || b.lineNumber - a.lineNumber)
      .slice(0, limit);
  }
}
