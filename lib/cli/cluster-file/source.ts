import { lookalikeIn } from '@/lib/core/config/characters';
import { visible } from '@/lib/core/show';
import type { Locale, Text } from '@/lib/core/text';
import { advise } from '../advice/advise';
import { severityWords } from '../report';
import { UsageError } from '../usage-error';

/** `path` has dots, as in `hosts.0.address`. A text never quotes a value that may be a secret. */
export interface FileProblem {
  path: string;
  text: Text;
}

const MAX_SHOWN = 30;

/** Drops the rest of a mistyped key such as `password:abc`. */
const safePath = (path: string): string => path.replace(/(?<=[^\s.])[:：=＝\s].*/s, '…').slice(0, 120);

/** A cluster file's text, and the line of each of its values. */
export class Source {
  readonly lines = new Map<string, number>();
  /** Lines for the command to print. */
  readonly warnings: string[] = [];

  constructor(
    readonly file: string,
    readonly text: string,
    readonly locale: Locale,
  ) {}

  /** Lets another path stand for this one. */
  link(other: string, path: string): void {
    this.lines.set(other, this.lineOf(path));
  }

  /** Returns `FILE:LINE: PATH`. A value that the file omits is placed at its parent. */
  at(path: string): string {
    return visible(`${this.file}:${this.lineOf(path)}${path && `: ${safePath(path)}`}`);
  }

  /** Throws `UsageError` if there are any problems. */
  reject(problems: FileProblem[]): void {
    if (problems.length === 0) return;
    const lines = problems
      .slice(0, MAX_SHOWN)
      .map(({ path, text }) => `${this.at(path)}: ${this.explained(this.lineOf(path), text)}`);
    throw new UsageError([...new Set(lines), ...(problems.length > MAX_SHOWN ? ['…'] : [])].join('\n'));
  }

  warn(path: string, text: Text): void {
    this.warnings.push(`${this.at(path)}: ${severityWords[this.locale].warning}: ${text[this.locale]}`);
  }

  error(path: string, text: Text): UsageError {
    return new UsageError(`${this.at(path)}: ${this.explained(this.lineOf(path), text)}`);
  }

  errorOn(line: number, text: Text): UsageError {
    return new UsageError(`${this.file}:${line}: ${this.explained(line, text)}`);
  }

  private lineOf(path: string): number {
    return (
      this.lines.get(path) ??
      (path === '' ? 1 : this.lineOf(path.slice(0, Math.max(0, path.lastIndexOf('.', 500)))))
    );
  }

  private explained(line: number, text: Text): string {
    const odd = lookalikeIn(
      this.text
        .split('\n', line)
        .at(-1)
        ?.replace(/(^|[ \t])#.*/, '') ?? '',
    );
    const hint = odd ? { en: ` (this line has ${odd.en})`, zh: `（此行含有${odd.zh}）` }[this.locale] : '';
    return visible(advise(text, this.locale, {})) + hint;
  }
}
