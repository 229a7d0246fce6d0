import { parameter } from '@/lib/core/config/catalogue';
import { shownValue } from '@/lib/core/config/secret-values';
import type { Effect } from './restart-needs';
import type { Override } from './types';

/** Returns the options of a controller's or agent's command line that take precedence over its configuration file. */
export function overridesIn(alias: string, args: readonly string[]): Override[] {
  const values = new Map<string, string>();
  for (const [index, word] of args.entries()) {
    const known = word.startsWith('-') ? parameter(word.slice(1)) : undefined;
    const value = args[index + 1];
    // Every start script passes -mode, and no file can set the command-line-only options.
    if (known && !known.commandLineOnly && known.name !== 'mode' && value !== undefined)
      values.set(known.name, shownValue(known.name, value));
  }
  return [...values].map(([name, value]) => ({ alias, name, value }));
}

/** Returns the option that overrides a parameter of a node, under the parameter's current or former name. */
export function overrideOf(
  overrides: readonly Override[],
  alias: string,
  name: string,
): Override | undefined {
  const current = parameter(name)?.name;
  return overrides.find((each) => each.alias === alias && each.name === current);
}

/** Splits the effect of a change into what reaches the nodes and what their command lines override. */
export function withOverrides(
  { restart, online }: Effect,
  overrides: readonly Override[] = [],
): Effect & { overridden: Override[] } {
  const reaches = (alias: string, name: string): boolean => !overrideOf(overrides, alias, name);
  return {
    restart: restart
      .map(({ alias, names }) => ({ alias, names: names.filter((name) => reaches(alias, name)) }))
      .filter(({ names }) => names.length > 0),
    online: online
      .map((offer) => ({ ...offer, aliases: offer.aliases.filter((alias) => reaches(alias, offer.name)) }))
      .filter(({ aliases }) => aliases.length > 0),
    overridden: restart.flatMap(({ alias, names }) =>
      names.flatMap((name) => overrideOf(overrides, alias, name) ?? []),
    ),
  };
}
