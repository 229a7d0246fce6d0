import widthOf from 'fast-string-width';
import type { Problem } from '@/lib/api/schemas';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { givenName } from '@/lib/core/names/host-label';
import { visible } from '@/lib/core/show';
import type { Locale, Remedy, Text } from '@/lib/core/text';
import { advise } from '../advice/advise';
import type { CommandScope } from '../advice/commands';
import { printable, printableJson } from '../printable';

/** Output often ends up in a CI log, so secrets are masked for every role. Text from servers cannot control the terminal. */
const safeLine = (text: string): string => `${printable(hideSecrets(text))}\n`;

/** The flags that are not named after their field in the API. */
const FLAG_OF: Record<string, string> = {
  overrideReason: 'override-freeze',
  accepted: 'accept',
  word: 'confirm',
};

/** Returns rows as lines with aligned columns, and with control characters made visible. */
export function aligned(rows: string[][]): string[] {
  const cells = rows.map((row) => row.map((cell) => visible(cell)));
  const widths = (cells[0] ?? []).map((_, at) =>
    cells.reduce((most, row) => Math.max(most, widthOf(row[at] ?? '')), 0),
  );
  const padded = (cell: string, at: number) => cell + ' '.repeat((widths[at] ?? 0) - widthOf(cell));
  return cells.map((row) => row.map(padded).join('  ').trimEnd());
}

/** Standard output gets the result, and standard error gets progress. With --json, the result is one JSON document. */
export class Output {
  /** Set by `learnHostNames`. */
  hosts: { name: string; address: string }[] | undefined;
  private document: object | undefined;
  private indent = 2;

  constructor(
    readonly json: boolean,
    readonly locale: Locale,
    readonly subject: CommandScope = {},
  ) {}

  /** Picks the language, and gives advice as commands. Texts may end up in JSON, so --json leaves them as they are. */
  t(text: Remedy | string): string {
    if (typeof text === 'string') return text;
    return this.json ? text[this.locale] : advise(text, this.locale, this.subject);
  }

  /** Returns the name of the host at an address, or else the address. */
  host(address = ''): string {
    return givenName(this.hosts?.find((each) => each.address === address) ?? { address });
  }

  /** Returns a step's title, with its host unless the title names it. */
  step(title: Text, host: string | undefined): string {
    const text = this.t(title);
    const name = this.host(host);
    return name === (host ?? '') && text.includes(name) ? text : `${text} (${name})`;
  }

  /** Prints human-readable output only. */
  line(text: Remedy | string): void {
    if (!this.json) process.stdout.write(safeLine(this.t(text)));
  }

  table(rows: (Text | string)[][]): void {
    for (const line of aligned(rows.map((row) => row.map((cell) => this.t(cell))))) this.line(line);
  }

  progress(text: Remedy | string): void {
    process.stderr.write(safeLine(this.t(text)));
  }

  /** Sets the machine-readable output, which `end` prints. */
  result(value: object): void {
    this.document = value;
  }

  /** Prints one line of JSON at once, for a command that keeps running. A final error then takes one line too. */
  record(value: object): void {
    this.indent = 0;
    if (this.json) process.stdout.write(printableJson(hideSecrets(value), this.indent));
  }

  end(more: object = {}): void {
    if (this.json && this.document)
      process.stdout.write(printableJson(hideSecrets({ ...this.document, ...more }), this.indent));
  }

  problem(problem: Problem): void {
    this.progress(`deck: ${this.describe(problem)}`);
  }

  describe(problem: Problem): string {
    const { code, text, remedy } = problem;
    const more = [this.evidence(problem), remedy && this.t(remedy)].flatMap(
      (part) => part?.split('\n') ?? [],
    );
    return [`${this.t(text)} (${code})`, ...more].join('\n  ');
  }

  /** Returns `seen`, or else what the fields' messages add, in the user's language and under their flags. */
  private evidence({ seen, text, fields = {} }: Problem): string | undefined {
    const entries = Object.entries(fields).filter(([, { en }]) => en !== text.en);
    // The `seen` of invalid input lists the same messages in English.
    if (seen && seen !== entries.map(([path, { en }]) => `${path}: ${en}`).join('\n')) return seen;
    const lines = entries.map(([path, message]) => {
      const name = this.flagFor(path) ?? path;
      return `${name && name + (this.locale === 'zh' ? '：' : ': ')}${message[this.locale]}`;
    });
    return lines.join('\n') || undefined;
  }

  private flagFor(path: string): string | undefined {
    const { flags = [], fields = [] } = this.subject;
    if (fields.includes(path.split('.')[0] ?? '') && flags.includes('set')) return undefined;
    const key =
      path
        .replace(/\.\d+$/, '')
        .split('.')
        .at(-1) ?? '';
    const flag = FLAG_OF[key] ?? key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    return flags.some((each) => each === flag) ? `--${flag}` : undefined;
  }
}
