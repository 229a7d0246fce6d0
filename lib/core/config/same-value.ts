/** Spellings of an enabled value. */
export const YES = /^(1|true)$/i;

/** Returns whether two spellings mean the same value: `8` and `8.0`, `1` and `true`. */
export function sameValue(a: string, b: string): boolean {
  if (a === b) return true;
  if (a !== '' && b !== '' && Number(a) === Number(b)) return true;
  const bool = (text: string) => (YES.test(text) ? true : /^(0|false)$/i.test(text) ? false : undefined);
  return bool(a) !== undefined && bool(a) === bool(b);
}
