import 'server-only';
import { type TableName, tableSchema } from '@/lib/protocols/dolphindb/tables';
import { records } from '@/lib/protocols/dolphindb/values';
import type { Requester } from './own-account';
import { askNode, type OnNode, treeMs } from './shell';

/** An autocomplete suggestion for the editor. */
export interface QueryWord {
  label: string;
  /** Shown after the word: a function's parameters or a column's type. */
  detail: string;
  type: 'function' | 'property';
}

/** Returns the functions that a node knows, with their parameters. */
export const functionWords = (node: OnNode, requester: Requester): Promise<QueryWord[]> =>
  askNode(node, requester, async (session) => {
    const rows = records(await session.call('defs', [], { timeoutMs: treeMs }));
    return rows.map(({ name, syntax }) => ({
      label: String(name),
      detail: String(syntax ?? ''),
      type: 'function',
    }));
  });

/** Returns the columns of a stored table, with their types. */
export const columnWords = (node: OnNode, requester: Requester, table: TableName): Promise<QueryWord[]> =>
  askNode(node, requester, async (session) => {
    const { columns } = await tableSchema(session, table, { timeoutMs: treeMs });
    return columns.map(({ name, type }) => ({ label: name, detail: type, type: 'property' }));
  });
