import type { OpenItem } from '@/lib/api/open-items/item';
import { shortest } from '../advice/shortest';
import type { Context } from './context';
import { Failure } from './failure';

export async function readOpen(path: string, { api, out }: Context): Promise<OpenItem[]> {
  try {
    return (await api.get<{ open: OpenItem[] }>(path)).open;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    const { en, zh } = error.problem.text;
    out.progress({ en: `Could not check what is still open. ${en}`, zh: `无法查询未完成的事项。${zh}` });
    return [];
  }
}

function printOpen(open: OpenItem[], { out }: Context): void {
  for (const [at, { cluster, message, commands }] of open.entries()) {
    if (cluster !== open[at - 1]?.cluster)
      out.progress({ en: `Still open on ${cluster}:`, zh: `${cluster} 尚未完成的事项：` });
    out.progress(`  ${out.t(message)}`);
    for (const { label, command } of commands) {
      const line = shortest(command);
      out.progress({ en: `    ${label.en}: ${line}`, zh: `    ${label.zh}：${line}` });
    }
  }
}

/**
 * Prints unfinished work to standard error: all of it for `deck status`, and otherwise what the command's own runs left.
 * Returns all of it for --json. Never fails the command.
 */
export async function reportOpen(context: Context, status?: 'one' | 'all'): Promise<OpenItem[]> {
  const { api, flags, started } = context;
  const queries = status === 'all' ? [''] : [...api.touched].map((id) => `?clusterId=${id}`);
  const read = async (filter = ''): Promise<OpenItem[]> =>
    (await Promise.all(queries.map((query) => readOpen(`/open-items${query}${filter}`, context)))).flat();
  if (status) {
    const open = await read();
    printOpen(open, context);
    return open;
  }
  if (started?.size) printOpen(await read(`&leftBy=${encodeURIComponent([...started].join(','))}`), context);
  return flags.json ? read() : [];
}
