import yargs, { type Argv } from 'yargs';
import type { Locale } from '@/lib/core/text';
import { type Command, connectionFlags, flagsOf, type Positional, runFlags } from '../commands/command';
import { FLAGS } from '../usage';
import { flagHelp } from './flag-help';

const WORDS = {
  usage: { en: 'Usage: ', zh: '用法：' },
  commands: { en: 'Commands:', zh: '命令：' },
  positionals: { en: 'Arguments:', zh: '参数：' },
  options: { en: 'Options:', zh: '选项：' },
  run: { en: 'Confirming and following:', zh: '确认与跟踪：' },
  connection: { en: 'Connection (not needed after "deck login"):', zh: '连接（执行“deck login”后可省略）：' },
  examples: { en: 'Examples:', zh: '示例：' },
  repeatable: { en: ' (repeatable)', zh: '（可重复）' },
};

/** The headings are our own, because a release has none of the locale files of yargs. */
const page = (locale: Locale): Argv =>
  yargs([])
    .locale('en')
    .updateStrings({ 'Commands:': WORDS.commands[locale], 'Positionals:': WORDS.positionals[locale] })
    .parserConfiguration({ 'camel-case-expansion': false })
    .scriptName('deck')
    .help(false)
    .version(false)
    .wrap(Math.min(process.stdout.columns || 100, 100));

export function placeholder({ name, optional, many }: Positional): string {
  const text = many ? `${name}...` : name;
  return optional ? `[${text}]` : text;
}

/** Not wrapped, so that they can be copied. */
const examplesOf = (examples: Command['examples'], locale: Locale): string =>
  [WORDS.examples[locale], ...examples.map(([line, about]) => `  # ${about[locale]}\n  ${line}`)].join('\n');

export async function commandHelp(command: Command, locale: Locale): Promise<string> {
  const { name, kind, summary, description, positionals = [], examples } = command;
  const synopsis = ['deck', name, ...positionals.map(placeholder), '[OPTIONS]'].join(' ');
  const head = page(locale).usage(summary[locale]).usage('').usage(`${WORDS.usage[locale]}${synopsis}`);
  if (description) for (const line of ['', ...description[locale].split('\n')]) head.usage(line);
  const body = page(locale);
  for (const group of [WORDS.positionals, WORDS.options, WORDS.run]) body.group([], group[locale]);
  for (const { name, about } of positionals)
    body.option(name, { describe: about[locale], group: WORDS.positionals[locale] });
  for (const flag of flagsOf(command)) {
    const declared = FLAGS[flag];
    const about = command.flagHelp?.[flag] ?? flagHelp[flag];
    const ofRun = runFlags.includes(flag);
    const ofConnection = kind === 'client' && connectionFlags.includes(flag);
    body.option([flag, flagHelp[flag].value].filter(Boolean).join(' '), {
      describe:
        about[locale] + ('multiple' in declared && !command.flagHelp?.[flag] ? WORDS.repeatable[locale] : ''),
      group: (ofConnection ? WORDS.connection : ofRun ? WORDS.run : WORDS.options)[locale],
      ...('short' in declared && { alias: declared.short }),
    });
  }
  return [await head.getHelp(), examplesOf(examples, locale), await body.getHelp()].join('\n\n');
}

export async function groupHelp(noun: string, group: Command[], locale: Locale): Promise<string> {
  const list = page(locale).usage(`${WORDS.usage[locale]}deck ${noun} COMMAND [OPTIONS]`);
  for (const { name, summary, positionals = [] } of group)
    list.command([name, ...positionals.map(placeholder)].join(' '), summary[locale]);
  const examples = group.flatMap((command) => command.examples.slice(0, 1));
  const more = { en: 'Add --help to a command to see its options.', zh: '在命令后加 --help 可查看其选项。' };
  return [await list.getHelp(), examplesOf(examples, locale), more[locale]].join('\n\n');
}
