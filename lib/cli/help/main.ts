import type { Locale } from '@/lib/core/text';
import { unknownCommand } from '../commands/mistakes';
import { commandsUnder, findCommand, firstWords } from '../commands/table';
import type { Invocation } from '../invocation';
import type { Flags } from '../usage';
import { overview } from './overview';

export async function helpText(words: string[], locale: Locale): Promise<string> {
  const [first = ''] = words;
  if (!firstWords.includes(first)) return overview(locale);
  const { commandHelp, groupHelp } = await import('./pages');
  const group = commandsUnder(first);
  const command = findCommand(words)?.command ?? (group.length === 1 ? group[0] : undefined);
  return command ? commandHelp(command, locale) : groupHelp(first, group, locale);
}

export async function printHelp(words: string[], flags: Flags, locale: Locale): Promise<number> {
  if (words[0] === 'run' && words[1])
    return (await import('../client/run-help')).runHelp(words[1], flags, locale);
  process.stdout.write(`${await helpText(words, locale)}\n`);
  return 0;
}

export async function help({ args, flags, locale }: Invocation & { args: string[] }): Promise<number> {
  if (args[0] && !firstWords.includes(args[0])) throw unknownCommand(args);
  return printHelp(args, flags, locale);
}
