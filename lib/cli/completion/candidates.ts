import { visible } from '@/lib/core/show';
import type { Api } from '../client/api';
import { scanArguments, takesValue } from '../commands/arguments';
import { type Flag, flagsOf } from '../commands/command';
import { findCommand, firstWords, wordsAfter } from '../commands/table';
import { flagHelp } from '../help/flag-help';
import type { Flags } from '../usage';

const DEADLINE_MS = 3000;
const RECENT_RUNS = 20;

async function connect(flags: Flags): Promise<Api> {
  const { Api } = await import('../client/api');
  const { connectionOf } = await import('../client/connection');
  return new Api(await connectionOf(flags));
}

/** The lists in Deck, and the field that completes from each. */
const LISTS = {
  cluster: ['/clusters', 'name', Infinity],
  host: ['/hosts', 'name', Infinity],
  package: ['/packages', 'version', Infinity],
  run: ['/runs', 'id', RECENT_RUNS],
} as const;

async function namesInDeck(kind: keyof typeof LISTS, flags: Flags): Promise<string[]> {
  const [path, field, most] = LISTS[kind];
  const items = await (await connect(flags)).list<Record<string, string>>(path, {}, most);
  return [...new Set(items.flatMap((item) => item[field] ?? []))];
}

/** The path takes the cluster's name, which saves a request. */
async function aliasesIn(cluster: string, flags: Flags): Promise<string[]> {
  const path = `/clusters/${encodeURIComponent(cluster)}/status`;
  return (await (await connect(flags)).get<{ nodes: { alias: string }[] }>(path)).nodes.map(
    ({ alias }) => alias,
  );
}

async function choicesAfter(before: string[], wantsFlag: boolean): Promise<string[]> {
  const { words, flags } = scanArguments(before);
  const last = before.at(-1) ?? '';
  if (last === '--cluster') return namesInDeck('cluster', flags);
  if (last === '--node' && words[0] === 'query' && words[1]) return aliasesIn(words[1], flags);
  if (takesValue(last)) {
    const { value = '' } = flagHelp[last.slice(2) as Flag];
    return value.includes('|') ? value.split('|') : [];
  }
  if (words[0] === 'help') words.shift();
  const call = findCommand(words);
  if (wantsFlag) return (call ? flagsOf(call.command) : ['help', 'version']).map((flag) => `--${flag}`);
  if (!call) return words.length > 0 ? wordsAfter(words.join(' ')) : firstWords;
  const { positionals = [] } = call.command;
  const { completes } = positionals[call.args.length] ?? positionals.find(({ many }) => many) ?? {};
  if (completes === 'cluster' || completes === 'host' || completes === 'package' || completes === 'run')
    return namesInDeck(completes, flags);
  if (completes === 'operation')
    return Object.keys((await import('../help/operations.generated.json')).default);
  if (completes !== 'node') return Array.isArray(completes) ? completes : [];
  const [cluster = '', ...named] = call.args.slice(
    positionals.findIndex((each) => each.completes === 'cluster'),
  );
  return (await aliasesIn(cluster, flags)).filter((alias) => !named.includes(alias));
}

/** bash and zsh pass words with their quotes. */
const unquoted = (word: string): string => word.replace(/^(['"])(.*?)\1?$/, '$2').replace(/\\(.)/g, '$1');

/** Returns what the last word could become. A failure gives no names, because Tab must never print an error. */
export async function candidates(line: string[]): Promise<string[]> {
  // bash also splits words at = and :.
  const joined = line
    .slice(0, -1)
    .map(unquoted)
    .join('\0')
    .replace(/\0([=:])\0/g, '$1');
  const before = joined.split('\0').filter((word) => word !== '' && word !== '=');
  const typed = unquoted(line.at(-1) ?? '');
  const choices = await choicesAfter(before, typed.startsWith('-')).catch((): string[] => []);
  return choices.filter((choice) => choice.startsWith(typed) && visible(choice) === choice);
}

export async function printCandidates(line: string[]): Promise<number> {
  // A slow Deck must not freeze the shell.
  setTimeout(() => process.exit(0), DEADLINE_MS).unref();
  for (const choice of await candidates(line)) process.stdout.write(`${choice}\n`);
  return 0;
}
