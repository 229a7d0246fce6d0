// Works out which rows a Prisma query can depend on. In doubt, it is the whole table.
import { addRows, type Rows, type Tables } from './tables';

type Args = Record<string, unknown>;

const isObject = (value: unknown): value is Args => typeof value === 'object' && value !== null;

function valuesOf(filter: unknown): string[] | undefined {
  if (typeof filter === 'string') return [filter];
  return isObject(filter) && Array.isArray(filter.in) ? filter.in : undefined;
}

function clustersOf(table: string, where: Args): string[] | undefined {
  if (table === 'Cluster') return valuesOf(where.id);
  if (table === 'Host') return valuesOf((where.clusters as { some?: Args } | undefined)?.some?.clusterId);
  const compound = Object.keys(where).find((name) => name.startsWith('clusterId_'));
  return valuesOf(compound ? (where[compound] as Args | undefined)?.clusterId : where.clusterId);
}

/** Adds the rows of a query, and of every relation that it selects, counts, filters or sorts by. */
export function addRead(rows: Rows, tables: Tables, table: string, args: unknown): void {
  const follow = (from: string, part: unknown, clusters: string[] | undefined): void => {
    if (!isObject(part)) return;
    const relations = tables.get(from)?.relations;
    if (part._count === true) for (const each of relations?.values() ?? []) addRows(rows, each.table);
    for (const [name, inner] of Object.entries(part)) {
      const relation = relations?.get(name);
      if (!relation) {
        follow(from, inner, clusters);
        continue;
      }
      const own = relation.column === 'clusterId' || from === 'ClusterHost' ? clusters : undefined;
      addRows(rows, relation.table, own);
      follow(relation.table, inner, own);
    }
  };
  const where = isObject(args) && isObject(args.where) ? args.where : {};
  const clusters = clustersOf(table, where);
  const byKey = tables.get(table)?.keys.map((key) => valuesOf(where[key]));
  addRows(rows, table, clusters ?? byKey?.find(Boolean));
  follow(table, args, clusters);
}
