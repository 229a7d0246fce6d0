import { type Command, connectionFlags, type Flag, runFlags } from '@/lib/cli/commands/command';
import { commands } from '@/lib/cli/commands/table';
import { flagHelp } from '@/lib/cli/help/flag-help';
import { placeholder } from '@/lib/cli/help/pages';
import { FLAGS } from '@/lib/cli/usage';
import type { Locale, Text } from '@/lib/core/text';
import { code, plain, table } from './markdown';

const WORDS = {
  name: { en: 'Argument or flag', zh: '参数或选项' },
  meaning: { en: 'Meaning', zh: '含义' },
  command: { en: 'Command', zh: '命令' },
  purpose: { en: 'What it does', zh: '作用' },
  repeatable: { en: ' (repeatable)', zh: '（可重复）' },
  stop: { en: '.', zh: '。' },
  comma: { en: ', ', zh: '、' },
  runFlags: {
    en: 'It accepts these [flags for runs](#flags-for-runs): ',
    zh: '支持以下[任务选项](#任务选项)：',
  },
} satisfies Record<string, Text>;

function flagRow(flag: Flag, locale: Locale, own?: Text): string[] {
  const declared = FLAGS[flag];
  const short = 'short' in declared ? `-${declared.short}, ` : '';
  const general = flagHelp[flag][locale] + ('multiple' in declared ? WORDS.repeatable[locale] : '');
  return [code(`${short}--${flag} ${flagHelp[flag].value ?? ''}`.trim()), plain(own?.[locale] ?? general)];
}

const meanings = (rows: string[][], locale: Locale): string =>
  table([WORDS.name[locale], WORDS.meaning[locale]], rows);

function section(command: Command, locale: Locale): string {
  const { name, summary, positionals = [], flags, flagHelp: own = {}, examples } = command;
  const shared = flags.filter((flag) => runFlags.includes(flag) && !own[flag]);
  const listed = [...new Set([...flags, ...(Object.keys(own) as Flag[])])].filter(
    (flag) => !shared.includes(flag),
  );
  const rows = [
    ...positionals.map((each) => [code(placeholder(each)), plain(each.about[locale])]),
    ...listed.map((flag) => flagRow(flag, locale, own[flag])),
  ];
  const sharedNames = shared.map((flag) => code(`--${flag}`)).join(WORDS.comma[locale]);
  return [
    `### deck ${name}`,
    plain(summary[locale]) + WORDS.stop[locale],
    ['```', ...examples.flatMap(([line, about]) => [`# ${about[locale]}`, line]), '```'].join('\n'),
    rows.length > 0 && meanings(rows, locale),
    sharedNames && WORDS.runFlags[locale] + sharedNames + WORDS.stop[locale],
  ]
    .filter(Boolean)
    .join('\n\n');
}

function group(kind: Command['kind'], locale: Locale): string {
  const members = commands
    .filter((each) => each.kind === kind)
    .sort((a, b) => a.name.localeCompare(b.name, 'en'));
  const index = table(
    [WORDS.command[locale], WORDS.purpose[locale]],
    members.map(({ name, summary }) => [
      `[deck ${name}](#deck-${name.replace(' ', '-')})`,
      plain(summary[locale]),
    ]),
  );
  return [index, ...members.map((command) => section(command, locale))].join('\n\n');
}

/** Returns the tables of commands and flags, by their placeholders in the page's template. */
export function commandTables(locale: Locale): Record<string, string> {
  const tableOf = (flags: Flag[]): string =>
    meanings(
      flags.map((flag) => flagRow(flag, locale)),
      locale,
    );
  return {
    generalFlags: tableOf(['lang', 'help', 'version']),
    clientFlags: tableOf(['json', ...connectionFlags]),
    runFlags: tableOf(runFlags),
    client: group('client', locale),
    local: group('local', locale),
    server: group('server', locale),
  };
}
