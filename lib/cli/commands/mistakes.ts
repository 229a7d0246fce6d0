import { distance } from 'fastest-levenshtein';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { FLAGS } from '../usage';
import { UsageError } from '../usage-error';
import { type Command, flagsOf, type Positional } from './command';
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
  query: ['sql', 'exec'],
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

/** Likely guesses that have no other spelling in Deck. */
const GUESSES = new Map<string, Text>([
  [
    'whoami',
    {
      en: '"deck login" shows who owns a token, and "deck clusters" what it can reach',
      zh: '“deck login”会显示令牌的所有者，“deck clusters”可列出令牌能访问的集群',
    },
  ],
  [
    'restart --rolling',
    { en: 'Leave it out: a restart is already rolling', zh: '默认即为滚动重启，去掉该选项即可' },
  ],
  ['logs --since', { en: 'To read further back, use --lines N', zh: '如需查看更早的日志，请使用 --lines N' }],
]);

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

const suggestion = (meant: string | undefined): Text | undefined =>
  meant ? { en: `Did you mean "${meant}"?`, zh: `是否要输入“${meant}”？` } : undefined;

/** Joins a fault, any advice, and where to find help. */
function mistake(fault: Text, advice: Text | undefined, name?: string): UsageError {
  const help = ['deck', name, '--help'].filter(Boolean).join(' ');
  return new UsageError({
    en: `${fault.en}${advice ? `. ${advice.en}` : ''} (see "${help}")`,
    zh: `${fault.zh}${advice ? `。${advice.zh}` : ''}（见“${help}”）`,
  });
}

export function unknownCommand([first = '', second = '']: string[]): UsageError {
  if (first === '')
    return new UsageError({
      en: 'no command. "deck help" lists the commands',
      zh: '未指定命令。“deck help”可列出所有命令',
    });
  const choices = wordsAfter(first);
  if (choices.length > 0) {
    const meant = nearest(second, choices) ?? choices.find((word) => word === 'list');
    const fault = {
      en: `${first} needs one of: ${choices.join(', ')}`,
      zh: `${first} 需要以下子命令之一：${choices.join('、')}`,
    };
    return mistake(fault, suggestion(meant && `deck ${first} ${meant}`), first);
  }
  const habit = habitOf(first);
  const noun = habit === 'clusters list' && nearest(second, firstWords);
  const listed = noun && wordsAfter(noun).includes('list') ? `${noun} list` : undefined;
  // As in `tiup cluster restart`.
  const verb =
    first === 'cluster' ? (firstWords.find((word) => word === second) ?? habitOf(second)) : undefined;
  const subcommand = commands.find(({ name }) => name.endsWith(` ${first}`))?.name;
  const meant = listed ?? verb ?? habit ?? subcommand ?? nearest(first, firstWords);
  return mistake(
    { en: `unknown command ${shown(first)}`, zh: `未知命令 ${shown(first)}` },
    GUESSES.get(first) ?? suggestion(meant && `deck ${meant}`),
  );
}

export function strayWord(word: string, { name, secret }: Command): UsageError {
  const fault = secret
    ? {
        en: `unexpected argument: ${name} reads the ${secret} from standard input`,
        zh: `多余的参数：${name} 从标准输入读取${secret === 'key' ? '密钥' : '密码'}`,
      }
    : { en: `unexpected argument ${shown(word)}`, zh: `多余的参数 ${shown(word)}` };
  return mistake(fault, undefined, name);
}

export function missingWord({ name: word, needs = word, about }: Positional, { name }: Command): UsageError {
  return mistake(
    { en: `${name} needs ${needs}`, zh: `${name} 缺少参数 ${word}：${about.zh}` },
    undefined,
    name,
  );
}

export function wrongFlag(flag: string, command: Command | undefined): UsageError {
  const known = (command ? flagsOf(command) : Object.keys(FLAGS)).map((name) => `--${name}`);
  const meant = known.find((each) => each === habitOf(flag)) ?? nearest(flag, known);
  const mayBeSecret = command?.secret && !Object.hasOwn(FLAGS, flag.slice(2));
  const { en, zh } = mayBeSecret
    ? { en: 'this option', zh: '此选项' }
    : { en: shown(flag), zh: ` ${shown(flag)}` };
  const fault = command
    ? { en: `${command.name} does not take ${en}`, zh: `${command.name} 不支持${zh}` }
    : { en: `unknown option ${en}`, zh: `未知选项${zh}` };
  const positional = command?.positionals?.find(({ name }) =>
    name.split('|').includes(flag.slice(2).toUpperCase()),
  );
  const advice = positional
    ? { en: `Give ${positional.name} as an argument`, zh: `请直接将 ${positional.name} 作为参数` }
    : (GUESSES.get(`${command?.name} ${flag}`) ?? suggestion(meant));
  return mistake(fault, advice, command?.name);
}
