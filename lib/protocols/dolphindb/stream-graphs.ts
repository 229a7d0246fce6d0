import { z } from 'zod';
import { errorOf, ifSupported, isUnset, type Row, rowsOf, textOf, unexpectedResult, whole } from './listing';
import type { CallOptions, DdbSession } from './session';
import type { Cell } from './value';

/** An Orca graph. */
export interface StreamGraph {
  /** Fully qualified: `catalog.orca_graph.name`. */
  name: string;
  /** `building`, `running`, `error` (Orca retries), `failed` or `destroying`. */
  status: string;
  reason: string;
  /** Without checkpoints, its engines lose their state when a node stops. */
  checkpoints: boolean;
  /** Aliases of the nodes that run its tasks. */
  nodes: string[];
}

const taskList = z.array(z.object({ node: z.string().nullish() })).nullable();
const checkpointConfig = z.object({ enable: z.union([z.boolean(), z.number()]).optional() }).nullable();

function fromJson<T>(cell: Cell | undefined, schema: z.ZodType<T>): T {
  try {
    return schema.parse(JSON.parse(String(cell || 'null')));
  } catch {
    throw unexpectedResult('getStreamGraphMeta');
  }
}

/** Returns the Orca graphs of the whole cluster, except destroyed ones. Ask one data or compute node. */
export async function streamGraphs(
  session: DdbSession,
  options: CallOptions,
): Promise<StreamGraph[] | undefined> {
  const isOff = () => isUnset(session, 'enableORCA', options);
  const call = session.call('getStreamGraphMeta', [], whole(options));
  const value = await ifSupported(call, isOff);
  if (!value) return undefined;
  return rowsOf(value, 'getStreamGraphMeta', ['fqn', 'status', 'tasks'])
    .filter((row: Row) => row.status !== 'destroyed')
    .map((row: Row) => ({
      name: textOf(row.fqn),
      status: textOf(row.status),
      reason: errorOf(row.reason),
      checkpoints: Boolean(fromJson(row.checkpointConfig, checkpointConfig)?.enable),
      nodes: [...new Set(fromJson(row.tasks, taskList)?.flatMap(({ node }) => node || []))],
    }));
}
