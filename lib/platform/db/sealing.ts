import 'server-only';
import { openValues, sealValues } from '@/lib/platform/secrets/sealed-values';
import { Prisma } from './generated/client';

/** Tables of many small rows that never hold configuration. */
const PLAIN = new Set<string>(['NodeSample', 'MetricBlock', 'RunLog']);

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** The column names of all tables. No relation shares a name with a column. */
const COLUMNS = new Set(
  Object.entries(Prisma).flatMap(([name, value]) =>
    name.endsWith('ScalarFieldEnum') ? Object.keys(value as object) : [],
  ),
);

/** Encrypts secrets in the JSON columns of a row and its nested writes. Other columns are unchanged. */
function sealRow(row: unknown): unknown {
  if (Array.isArray(row)) return row.map(sealRow);
  if (!isObject(row)) return row;
  return Object.fromEntries(
    Object.entries(row).map(([name, value]) => [
      name,
      COLUMNS.has(name) ? sealColumn(value) : sealRow(value),
    ]),
  );
}

const sealColumn = (value: unknown) => (isObject(value) ? sealValues(value) : value);

const WRITTEN = ['data', 'create', 'update'];

function sealed<A>(args: A): A {
  if (!isObject(args)) return args;
  return Object.fromEntries(
    Object.entries(args).map(([key, value]) => [key, WRITTEN.includes(key) ? sealRow(value) : value]),
  ) as A;
}

/**
 * Encrypts secret values in JSON columns (specs, config files, plans, diffs, errors) on write and decrypts them on
 * read, for every table and query.
 */
export const sealing = Prisma.defineExtension({
  name: 'sealing',
  query: {
    $allModels: {
      async $allOperations({ model, args, query }) {
        if (PLAIN.has(model)) return query(args);
        return openValues(await query(sealed(args)));
      },
    },
  },
});
