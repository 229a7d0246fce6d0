// All of yargs takes half as long to load as Node.js takes to start, so only help loads more than its parser.
import parser from 'yargs-parser';
import { FLAGS, type Flags } from '../usage';
import { UsageError } from '../usage-error';
import { wrongFlag } from './mistakes';
import { findCommand } from './table';

interface Arguments {
  words: string[];
  flags: Flags;
}

const declared = Object.entries<{ type: string; short?: string; multiple?: true }>(FLAGS);

/** Values stay as typed: 3.00 is no number, --no-key negates nothing, and --yes takes no `false`. */
const options: parser.Options = {
  narg: Object.fromEntries(declared.map(([name, { type }]) => [name, type === 'string' ? 1 : 0])),
  alias: Object.fromEntries(declared.flatMap(([name, { short }]) => (short ? [[name, short]] : []))),
  configuration: {
    'boolean-negation': false,
    'camel-case-expansion': false,
    'dot-notation': false,
    'parse-numbers': false,
    'parse-positional-numbers': false,
  },
};

const nameOf = (word: string): string => word.replace(/=.*/s, '');

function isUnknownFlag(word: string): boolean {
  if (word.startsWith('--')) return !Object.hasOwn(FLAGS, nameOf(word).slice(2));
  return (
    word.startsWith('-') &&
    [...word.slice(1)].some((letter) => !declared.some(([, { short }]) => short === letter))
  );
}

/** Reads as much as it can, also of an unfinished line. */
export function scanArguments(argv: string[]): Arguments & { error?: UsageError } {
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  const unknown = argv.slice(0, end).find(isUnknownFlag);
  const { argv: parsed, error } = parser.detailed(
    argv.slice(0, end).filter((word) => !isUnknownFlag(word)),
    options,
  );
  const words = [...parsed._.map(String), ...argv.slice(end + 1)];
  const flags: Flags = Object.fromEntries(
    declared
      .filter(([name]) => name in parsed)
      .map(([name, { multiple }]) => {
        const values: unknown[] = [parsed[name]].flat();
        return [name, multiple ? values : values.at(-1)];
      }),
  );
  if (unknown) {
    const before = argv[argv.indexOf(unknown) - 1] ?? '';
    const flag = unknown.startsWith('--') ? nameOf(unknown) : unknown.slice(0, 2);
    return {
      words,
      flags,
      error: takesValue(before) ? valueError(before) : wrongFlag(flag, findCommand(words)?.command),
    };
  }
  // The parser's messages end with the flag's name.
  return { words, flags, ...(error && { error: valueError(`--${error.message.split(' ').at(-1)}`) }) };
}

export const takesValue = (word: string): boolean =>
  declared.some(([name, { type }]) => word === `--${name}` && type === 'string');

const valueError = (flag: string): UsageError =>
  new UsageError(
    takesValue(flag)
      ? {
          en: `${flag} needs a value. If it starts with a dash, write ${flag}=VALUE`,
          zh: `${flag} 需要一个值。值以短横线开头时，请写成 ${flag}=VALUE`,
        }
      : { en: `${flag} takes no value`, zh: `${flag} 不接受值` },
  );

/** Separates flags from other words. Throws `UsageError`. */
export function readArguments(argv: string[]): Arguments {
  const { error, ...read } = scanArguments(argv);
  if (error) throw error;
  return read;
}
