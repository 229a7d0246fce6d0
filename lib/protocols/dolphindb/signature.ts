/** How many arguments a function takes. */
export interface Arity {
  min: number;
  max: number;
}

/** Reads a signature of DolphinDB's reference, such as `grant(userId|groupId,accessType,[objs])`. Brackets mark optional parameters. */
export function arityOf(signature: string): Arity {
  const inside = signature.slice(signature.indexOf('(') + 1, signature.lastIndexOf(')'));
  const parameters = inside
    .replace(/\[[^\]]*\]/g, (optional) => optional.replaceAll(',', ' '))
    .split(',')
    .map((each) => each.trim())
    .filter(Boolean);
  const open = /\.\.\.|…/;
  return {
    min: parameters.filter((each) => !each.startsWith('[') && !open.test(each)).length,
    max: open.test(inside) ? Number.POSITIVE_INFINITY : parameters.length,
  };
}
