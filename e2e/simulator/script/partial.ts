import { type Value, VOID } from './values.ts';

/** The arguments of a call together with those that `f{x}` has fixed. */
export function withFixed(fn: Value | undefined, args: Value[]): Value[] {
  if (fn?.form !== 'functiondef' || !fn.fixed) return args;
  const rest = [...args];
  const filled = fn.fixed.map((value) => (value.form === 'void' ? (rest.shift() ?? VOID) : value));
  return [...filled, ...rest];
}
