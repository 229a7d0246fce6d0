// The API publishes commands in one long form, which scripts rely on. People are shown the shortest one.

const WORD = /(?:'[^']*'|\\'|[^\s'])+/g;
const TAKES_VALUE = ['--cluster', '--set', '--override-freeze'];
const HOW_TO_RUN = ['--yes', '--interactive', '--wait'];

/** The operations that have a command of their own, which asks on a terminal and waits. */
const VERBS: Record<string, string> = {
  start: 'start',
  'rolling-restart': 'restart',
  'upgrade-rollback': 'rollback',
  'table-backup': 'backups create',
};

type Option = [flag: string, value?: string];

/** The words keep their quotes. */
function split(command: string): { words: string[]; options: Option[] } {
  const rest: string[] = command.match(WORD) ?? [];
  const words: string[] = [];
  const options: Option[] = [];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (TAKES_VALUE.includes(word)) options.push([word, rest.shift() ?? '']);
    else if (word.startsWith('--')) options.push([word]);
    else words.push(word);
  }
  return { words, options };
}

/** Returns the words that give a verb this setting, or undefined if it cannot take it. */
function verbWords(setting: string): string[] | undefined {
  if (setting === 'startAgents=true') return [];
  if (setting.startsWith('policyId=')) return ['--policy', setting.slice('policyId='.length)];
  return /^aliases=(\w[\w.]*(?:[,-]\w[\w.]*)*)$/.exec(setting)?.[1]?.split(',');
}

function asVerb([, first, operation = '']: string[], options: Option[]): string[] | undefined {
  const valuesOf = (name: string): string[] =>
    options.flatMap(([flag, value = '']) => (flag === name ? value : []));
  const verb = first === 'run' ? VERBS[operation] : undefined;
  const [cluster] = valuesOf('--cluster');
  const settings = valuesOf('--set').map(verbWords);
  // As an argument, a name that starts with a dash would be read as an option.
  if (!verb || !cluster || /^'?-/.test(cluster) || settings.includes(undefined)) return undefined;
  const implied = ['--cluster', '--set'];
  const others = options.filter(([flag]) => !implied.includes(flag));
  return ['deck', verb, cluster, ...[...settings, ...others].flat().flatMap((word) => word ?? [])];
}

/**
 * Returns the shortest form of a command that starts or resumes a run. A person pastes it without having seen its
 * review, so it asks instead of confirming. Other commands stay as they are.
 */
export function shortest(command: string): string {
  const { words, options } = split(command);
  if (!options.some(([flag]) => flag === '--wait')) return command;
  const kept = options.filter(([flag]) => !HOW_TO_RUN.includes(flag));
  const long = [...words, ...kept.flat(), '--interactive', '--wait'];
  return (asVerb(words, kept) ?? long).join(' ');
}
