import { AppError } from '@/lib/core/errors/errors';

const PLAIN = /^[A-Za-z0-9_/:.,@%+-][A-Za-z0-9_/:=.,@%+-]*$/;

/** Returns `arg` as one word of POSIX sh; throws COMMAND-NUL for a NUL character, which no argument can carry. */
export function quote(arg: string): string {
  if (arg.includes('\0')) {
    throw new AppError('COMMAND-NUL', {
      en: 'A value with a NUL character cannot be used in a command.',
      zh: '命令参数中不能包含 NUL 字符。',
    });
  }
  return PLAIN.test(arg) ? arg : `'${arg.replaceAll("'", `'\\''`)}'`;
}

/** Returns the arguments as one command line, each quoted. */
export function quoteAll(args: string[]): string {
  return args.map(quote).join(' ');
}

/** Replaces control characters, which could end a comment, with spaces so that the text fits on one line. */
export function oneLine(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is taken out.
  return text.replace(/[\u0000-\u001f\u007f]+/g, ' ');
}

/**
 * Builds a command from a template. A value becomes one quoted word, and a list several. After a `#` in the
 * template, values become single-line comment text.
 */
export function shell(
  texts: TemplateStringsArray,
  ...values: (string | number | readonly string[])[]
): string {
  const written = (value: string | number | readonly string[], at: number) => {
    const words = typeof value === 'object' ? [...value] : [String(value)];
    const isComment = /(^|\s)#/.test(texts.slice(0, at + 1).join(''));
    return isComment ? oneLine(words.join(' ')) : quoteAll(words);
  };
  return texts.map((text, at) => (at === 0 ? text : written(values[at - 1] ?? '', at - 1) + text)).join('');
}
