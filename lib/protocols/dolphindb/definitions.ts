import { isDdbError } from './errors';
import type { CallOptions, DdbSession } from './session';
import type { Arity } from './signature';
import { records } from './values';

/** Returns the functions that a node lists, with their argument counts where it reports them. */
export async function listedFunctions(
  session: DdbSession,
  options: CallOptions = {},
): Promise<Map<string, Arity>> {
  const rows = records(await session.call('defs', [], { page: { limit: 100_000 }, ...options }));
  const count = (cell: unknown, unknown: number) => (typeof cell === 'number' && cell >= 0 ? cell : unknown);
  return new Map(
    rows.map(({ name, minParamCount, maxParamCount }) => [
      String(name),
      { min: count(minParamCount, 0), max: count(maxParamCount, Number.POSITIVE_INFINITY) },
    ]),
  );
}

/** Returns whether a node has a function, without calling it. `defs()` alone may omit internal ones. Throws if the node does not report it. */
export async function hasFunction(
  session: DdbSession,
  name: string,
  options: CallOptions = {},
): Promise<boolean> {
  try {
    await session.call('funcByName', [name], options);
    return true;
  } catch (error) {
    if (isDdbError(error, 'DDB-UNKNOWN-FUNCTION', 'DDB-ERROR')) return false;
    throw error;
  }
}
