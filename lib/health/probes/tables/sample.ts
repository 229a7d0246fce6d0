// Decides how much of a table a round may read. Pure.
import { groupBy } from '@/lib/core/group-by';
import { MOST_TABLETS, type Tablet } from '@/lib/protocols/dolphindb/table-probes';

/** `rows` and `partitions` are per query. */
export const BUDGETS = {
  round: { tables: 2, partitions: 64, rows: 2_000_000 },
  full: { tables: 30, partitions: 500, rows: 50_000_000 },
};
export type Budget = typeof BUDGETS.round;

/** Any query loads a dimension table whole into the node's memory. */
export const DIMENSION_ROWS = 10_000;

export const isCut = (held: Tablet[][]): boolean => held.some(({ length }) => length >= MOST_TABLETS);

/** Returns `count` items, and the following ones at the next turn. */
export const inTurn = <T>(items: T[], turn: number, count: number): T[] =>
  items.slice(0, count).map((_, at) => items[(turn * count + at) % items.length] as T);

/**
 * Returns `whole` for a small table, or else the partitions that are cheap to read. `held` is what each node listed.
 * A query reads all partitions with the same `filterOf`, and the whole table if that is empty.
 * If a list is cut, the partitions are only candidates.
 */
export function affordable(
  held: Tablet[][],
  filterOf: (tablet: Tablet) => string,
  budget: Budget,
): 'whole' | Set<string> {
  const all = [...new Map(held.flat().map((tablet) => [tablet.path, tablet])).values()];
  const fits = (tablets: Tablet[]): boolean =>
    tablets.length <= budget.partitions && tablets.reduce((sum, { rows }) => sum + rows, 0) <= budget.rows;
  if (!isCut(held) && fits(all)) return 'whole';
  const cheap = [...groupBy(all, filterOf)].filter(([filter, tablets]) => filter && fits(tablets));
  return new Set(cheap.flatMap(([, tablets]) => tablets.map(({ path }) => path)));
}
