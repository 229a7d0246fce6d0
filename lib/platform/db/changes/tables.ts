// What the schema says about each table, so that a new table or relation needs no entry anywhere.

export interface Relation {
  table: string;
  /** The foreign key's column, on whichever side has it. */
  column: string | undefined;
}

export interface Table {
  /** The columns whose values tell a read's rows from a write's. */
  keys: string[];
  relations: Map<string, Relation>;
  /** The tables whose rows the database itself deletes or changes when a row of this one is deleted. */
  dependants: Set<string>;
}

export type Tables = Map<string, Table>;

/** By table, the key values of some of its rows, or `all` if they are not known. */
export type Rows = Map<string, Set<string> | 'all'>;

/** These are written in bulk, so listing the rows would be costly. */
const BULK = ['NodeSample', 'MetricBlock', 'RunLog'];

export function addRows(rows: Rows, table: string, keys?: string[]): void {
  const known = rows.get(table) ?? new Set<string>();
  if (keys && known !== 'all') for (const key of keys) known.add(key);
  rows.set(table, keys ? known : 'all');
}

export function overlap(written: Rows, read: Rows): boolean {
  for (const [table, keys] of written) {
    const others = read.get(table);
    if (!others) continue;
    if (keys === 'all' || others === 'all') return true;
    for (const key of others) if (keys.has(key)) return true;
  }
  return false;
}

interface Field {
  name: string;
  type: string;
  column: string | undefined;
}

const fieldsIn = (body: string): Field[] =>
  [...body.matchAll(/^ +(\w+) +(\w+)(.*)$/gm)].map(([, name = '', type = '', rest = '']) => ({
    name,
    type,
    column: /fields: \[(\w+)/.exec(rest)?.[1],
  }));

function keysOf(fields: Field[]): string[] {
  const has = (key: string): boolean => fields.some(({ name, type }) => name === key && type === 'String');
  return [['clusterId', 'runId', 'key'].find(has) ?? '', 'id'].filter(has);
}

/** Parses the text of a Prisma schema. */
export function tablesIn(schema: string): Tables {
  const models = new Map<string, Field[]>();
  for (const [, name = '', body = ''] of schema.matchAll(/^model (\w+) \{([\s\S]*?)^\}/gm))
    models.set(name, fieldsIn(body));
  const references = (from: string, to: string): Field[] =>
    models.get(from)?.filter(({ type, column }) => type === to && column) ?? [];
  const tables: Tables = new Map();
  for (const [table, fields] of models) {
    const relations = new Map<string, Relation>();
    for (const { name, type, column } of fields.filter((field) => models.has(field.type))) {
      const [only, second] = references(type, table);
      relations.set(name, { table: type, column: column ?? (second ? undefined : only?.column) });
    }
    const dependants = new Set([table]);
    for (const parent of dependants)
      for (const other of models.keys()) if (references(other, parent).length > 0) dependants.add(other);
    if (references(table, table).length === 0) dependants.delete(table);
    tables.set(table, { keys: BULK.includes(table) ? [] : keysOf(fields), relations, dependants });
  }
  return tables;
}
