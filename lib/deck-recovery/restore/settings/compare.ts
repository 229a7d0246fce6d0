import { isDeepStrictEqual } from 'node:util';
import type { Choice, Pair, Protective, SettingGroup, Values } from './types';

/** Stands for a secret that cannot be decrypted, and so cannot be copied. */
export const UNREADABLE = Symbol('unreadable');

export interface Difference extends Choice {
  name: string;
  field: Protective;
  backup: unknown;
  later: unknown;
}

export interface Outcome {
  /** The fields that must change in the restored database. */
  changed: Values;
  /** Leaves out those where the backup is stricter. */
  differences: Difference[];
}

/** Returns what a choice changes, or undefined if that takes a secret that cannot be read. */
function changesBy(
  name: string,
  { brings = [] }: Protective,
  { value }: Choice,
  { backup, later }: Pair,
): Values | undefined {
  if (isDeepStrictEqual(value, backup[name])) return {};
  const others = brings.filter((each) => each in later && !isDeepStrictEqual(backup[each], later[each]));
  const values = { ...Object.fromEntries(others.map((each) => [each, later[each]])), [name]: value };
  return Object.values(values).includes(UNREADABLE) ? undefined : values;
}

/** Chooses the value of each protective field. Fields that the replaced version lacks stay as they are. */
export function compare({ fields }: SettingGroup, pair: Pair): Outcome {
  const changed: Values = {};
  const differences: Difference[] = [];
  for (const [name, field] of Object.entries(fields)) {
    const backup = pair.backup[name];
    const later = pair.later[name];
    if (typeof field === 'string' || !(name in pair.later) || isDeepStrictEqual(backup, later)) continue;
    const choice = name in changed ? { value: later } : field.choose(backup as never, later as never, pair);
    const values = changesBy(name, field, choice, pair);
    Object.assign(changed, values);
    if (!values) differences.push({ name, field, backup, later, value: backup, needsConfirmation: true });
    else if (name in changed || choice.needsConfirmation)
      differences.push({ name, field, backup, later, ...choice });
  }
  return { changed, differences };
}
