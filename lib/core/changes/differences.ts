/** One field that differs between two states of an object. A side on which it does not exist is null. */
export interface Difference {
  /** The keys that lead to the field. Empty if the values are not objects. */
  field: string[];
  before: unknown;
  after: unknown;
}

/** In the value that a save replaces, `secretMark` stands for the secrets. It means something only by differing. */
export const isSecretMark = ({ field }: Difference): boolean => field[0] === 'secretMark';

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** Returns JSON that does not depend on the order of keys. */
export const canonicalJson = (value: unknown): string =>
  JSON.stringify(value ?? null, (_, each: unknown) =>
    isRecord(each) ? Object.fromEntries(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1))) : each,
  );

const hasFields = (value: unknown): boolean =>
  value === null || (isRecord(value) && !('en' in value && 'zh' in value));

const fieldsOf = (value: unknown): Map<string, unknown> => new Map(Object.entries(value ?? {}));

/** Compares objects field by field. Lists and sentences are compared whole. */
export function differences(
  before: unknown = null,
  after: unknown = null,
  field: string[] = [],
): Difference[] {
  if (canonicalJson(before) === canonicalJson(after)) return [];
  if (!hasFields(before) || !hasFields(after)) return [{ field, before, after }];
  const was = fieldsOf(before);
  const is = fieldsOf(after);
  return [...new Set([...was.keys(), ...is.keys()])].flatMap((key) =>
    differences(was.get(key), is.get(key), [...field, key]),
  );
}
