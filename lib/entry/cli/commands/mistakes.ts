import { distance } from 'fastest-levenshtein';
import { show } from '@/lib/core/show';
import { FLAGS } from '../usage';
import { UsageError } from '../usage-error';
import { type Command, flagsOf } from './command';
import { commands, firstWords, wordsAfter } from './table';

/** What users of other tools type, by what Deck calls it. */
const HABITS: Record<string, string[]> = {
  'clusters list': ['list', 'ls', 'get'],
  status: ['display', 'describe', 'show', 'info', 'ps', 'nodes'],
  deploy: ['create', 'install'],
  apply: ['scale', 'scale-out', 'scale-in'],
  init: ['template', 'new'],
  upgrade: ['update'],
  restart: ['reload'],
  logs: ['tail'],
  login: ['auth', 'connect'],
  lint: ['check', 'validate'],
  'take-over': ['import', 'adopt'],
  'config pull': ['edit-config', 'show-config'],
  'runs list': ['jobs', 'tasks', 'history'],
  'run destroy --help': ['destroy', 'delete'],
  '--json': ['-o', '--output', '--format'],
  '--yes': ['-y'],
  '--cluster': ['-c'],
  '--watch': ['-w'],
  '--lines': ['-n', '--tail'],
};

const habitOf = (word: string): string | undefined =>
  Object.keys(HABITS).find((meant) => HABITS[meant]?.includes(word));

function nearest(typed: string, known: string[]): string | undefined {
  const slips = (word: string): number => distance(typed.toLowerCase(), word);
  const { length } = typed.replace(/^-+/, '');
  return known
    .filter((word) => slips(word) <= (length > 3 ? 2 : 1) || (length > 2 && word.startsWith(typed)))
    .sort((a, b) => slips(a) - slips(b))[0];
}

const shown = (word: string): string => show(word.replace(/deck_[\w-]+/g, 'deck_…'));
const suggest = (meant: string | undefined): string => (meant ? `. Did you mean "${meant}"?` : '');

export const seeHelp = (name?: string): string =>
  `(see "${['deck', name, '--help'].filter(Boolean).join(' ')}")`;

export function unknownCommand([first = '', second = '']: string[]): UsageError {
  if (first === '') return new UsageError('no command. "deck help" lists the commands');
  const choices = wordsAfter(first);
  if (choices.length > 0) {
    const meant = nearest(second, choices) ?? choices.find((word) => word === 'list');
    return new UsageError(
      `${first} needs one of: ${choices.join(', ')}${suggest(meant && `deck ${first} ${meant}`)} ${seeHelp(first)}`,
    );
  }
  const habit = habitOf(first);
  const noun = habit === 'clusters list' && nearest(second, firstWords);
  const listed = noun && wordsAfter(noun).includes('list') ? `${noun} list` : undefined;
  // As in `tiup cluster restart`.
  const verb =
    first === 'cluster' ? (firstWords.find((word) => word === second) ?? habitOf(second)) : undefined;
  const subcommand = commands.find(({ name }) => name.endsWith(` ${first}`))?.name;
  const meant = listed ?? verb ?? habit ?? subcommand ?? nearest(first, firstWords);
  return new UsageError(`unknown command ${shown(first)}${suggest(meant && `deck ${meant}`)} ${seeHelp()}`);
}

export function strayWord(word: string, { name, secret }: Command): UsageError {
  const fault = secret
    ? `unexpected argument: ${name} reads the ${secret} from standard input`
    : `unexpected argument ${shown(word)}`;
  return new UsageError(`${fault} ${seeHelp(name)}`);
}

export function wrongFlag(flag: string, command: Command | undefined): UsageError {
  const known = (command ? flagsOf(command) : Object.keys(FLAGS)).map((name) => `--${name}`);
  const meant = known.find((each) => each === habitOf(flag)) ?? nearest(flag, known);
  const mayBeSecret = command?.secret && !Object.hasOwn(FLAGS, flag.slice(2));
  const named = mayBeSecret ? 'this option' : shown(flag);
  const fault = command ? `${command.name} does not take ${named}` : `unknown option ${named}`;
  const positional = command?.positionals?.find(({ name }) =>
    name.split('|').includes(flag.slice(2).toUpperCase()),
  );
  const advice = positional ? `. Give ${positional.name} as an argument` : suggest(meant);
  return new UsageError(`${fault}${advice} ${seeHelp(command?.name)}`);
}
