import 'server-only';
import pMap from 'p-map';
import { onNode } from '@/lib/cluster/installations/sessions/old-tables';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { sha256 } from '@/lib/core/hashes/sha256';
import { readEach } from '@/lib/protocols/dolphindb/batches';
import { chunksByVolume } from '@/lib/protocols/dolphindb/chunk-census';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { budgetOn } from '@/lib/protocols/dolphindb/overdue';
import { partitionScheme } from '@/lib/protocols/dolphindb/partition-scheme';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';
import { isQuotable, type TableName, tableSchema } from '@/lib/protocols/dolphindb/tables';
import type { ActionContext } from '@/lib/runs/action';
import type { Definition, Structure } from './structure';
import { Unknowns } from './unknown';

const NODES_AT_ONCE = 8;
const CALL_MS = 20_000;
/** No further schema is requested after this long, so that a review ends in time. */
const SCHEMAS_MS = 40_000;
/** Of a wider table, only the hash is kept. */
const MAX_COLUMNS = 100;

const digest = (value: unknown): string => sha256(JSON.stringify(value)).slice(0, 12);

async function describeTable(
  session: DdbSession,
  table: TableName,
  options: CallOptions,
): Promise<Partial<Definition>> {
  const { columns, comment } = await tableSchema(session, table, options);
  return {
    hash: digest([columns, comment]),
    ...(columns.length <= MAX_COLUMNS && { columns: columns.map(({ name, type }) => `${name} ${type}`) }),
  };
}

async function definitionsOf(
  session: DdbSession,
  unknowns: Unknowns,
  options: CallOptions,
): Promise<Definition[]> {
  const tree = await databaseTree(session, options);
  const all = tree.flatMap(({ path, tables }): Definition[] => [
    { database: path },
    ...tables.map((table) => ({ database: path, table })),
  ]);
  const describe = async (
    each: DdbSession,
    { database, table }: Definition,
  ): Promise<Partial<Definition>> => {
    if (table) return describeTable(each, { database, name: table }, options);
    const levels = await partitionScheme(each, database, options);
    // The order of a VALUE scheme is not documented.
    return {
      hash: digest(
        levels.map(({ size, partitionSchema: keys }) => (size > keys.length ? size : keys.toSorted())),
      ),
    };
  };
  const read = async (each: DdbSession, definition: Definition): Promise<Definition[]> => {
    if (!each.open) return [];
    const name = [definition.database, definition.table].filter(Boolean).join('/');
    const found = isQuotable(name)
      ? await unknowns.attempt(name, describe(each, definition))
      : unknowns.note(name, 'Deck cannot query this name');
    return [{ ...definition, ...found }];
  };
  const done = (await readEach(session, all, read, { forMs: budgetOn(session.site, SCHEMAS_MS) })).flat();
  const left = all.slice(done.length);
  if (left.length > 0) unknowns.note('schemas', `${left.length} of ${all.length} were not read in time`);
  return [...done, ...left];
}

/** Asks the data nodes for their schemas and volumes. One chunk in `stride` is listed singly. */
export async function readStructure(
  ctx: ActionContext,
  nodes: NodeArgs[],
  stride: number,
): Promise<Structure> {
  const unknowns = new Unknowns(ctx);
  const options = { timeoutMs: CALL_MS, signal: ctx.signal };
  const volumes: Structure['volumes'] = {};
  const reached = new Set<NodeArgs>();
  const count = (node: NodeArgs): Promise<void> =>
    onNode(ctx.clusterId, node, async (session) => {
      reached.add(node);
      volumes[node.alias] = await chunksByVolume(session, stride, options);
    });
  await pMap(nodes, (node) => unknowns.attempt(node.alias, count(node)), { concurrency: NODES_AT_ONCE });
  const reader = nodes.find((node) => reached.has(node));
  const definitions = reader
    ? await unknowns.attempt(
        'schemas',
        onNode(ctx.clusterId, reader, (session) => definitionsOf(session, unknowns, options)),
      )
    : unknowns.note('schemas', 'no data node answered');
  // A node that is being moved answers at only one of its addresses.
  return { definitions, volumes, unread: unknowns.reasons.filter(({ subject }) => !volumes[subject]) };
}
