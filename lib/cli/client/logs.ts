import type { Cluster } from '@/lib/api/requests/clusters';
import type { Entry, Part } from '@/lib/api/requests/logs';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { formatBytes } from '@/lib/core/format/units';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { writeCursors } from '@/lib/monitoring/logs/cursors';
import { type FollowEvents, logKinds, logLevels } from '@/lib/monitoring/logs/types';
import { UsageError } from '../usage-error';
import type { ClientCommand, Context } from './context';
import { countOf } from './count-flag';
import { EXIT, Failure } from './failure';
import { outageLines, readOutages } from './outages';
import { repeat } from './repeat';

const DEFAULT_LINES = 100;
const RECONNECT_MS = 1000;

interface Log {
  path: string;
  alias: string;
  filter: Record<string, string>;
}

function filterOf({ flags: { level, kind = 'log' } }: Context): Log['filter'] {
  if (!logKinds.some((each) => each === kind))
    throw new UsageError({
      en: `--kind must be one of: ${logKinds.join(', ')}`,
      zh: `--kind 只能是以下之一：${logKinds.join('、')}`,
    });
  if (level === undefined) return { kind };
  const from = logLevels.findIndex((each) => each.startsWith(level.toUpperCase()));
  if (from < 0)
    throw new UsageError({
      en: `--level must be one of: ${logLevels.join(', ').toLowerCase()}`,
      zh: `--level 只能是以下之一：${logLevels.join('、').toLowerCase()}`,
    });
  return { kind, levels: logLevels.slice(from).join(',') };
}

const queryOf = ({ alias, filter }: Log, more: Record<string, string>): URLSearchParams =>
  new URLSearchParams({ nodes: alias, ...filter, ...more });

/** Returns the newest entries, from as many pages as it takes. With `problem`, there may be fewer. */
async function readTail(log: Log, count: number, { api }: Context): Promise<Part> {
  const read = async (more: Record<string, string>): Promise<Part> =>
    (await api.get<{ parts: [Part] }>(`${log.path}?${queryOf(log, more)}`)).parts[0];
  let part = await read({});
  const { end } = part;
  let { entries } = part;
  while (entries.length < count && !part.atStart && part.start) {
    part = await read({ to: 'older', cursors: writeCursors({ [log.alias]: part.start }) });
    entries = [...part.entries, ...entries];
  }
  return { ...part, end, entries: entries.slice(Math.max(0, entries.length - count)) };
}

function printEntries(entries: Entry[], { out, flags }: Context): void {
  for (const { stamp, level, text, omitted } of entries) {
    out.line(omitted ? `${text} … (+${formatBytes(omitted)})` : text);
    if (flags.follow) out.record({ stamp, level, text, omitted });
  }
}

function printGap({ what, bytes }: FollowEvents['gap'], { out }: Context): void {
  const size = formatBytes(bytes);
  out.progress(
    what === 'rotated'
      ? { en: 'The log continues in a new file.', zh: '日志已轮转到新文件。' }
      : { en: `Skipped ${size} to keep up with the log.`, zh: `日志增长过快，已跳过 ${size}。` },
  );
}

function follow(log: Log, { end }: Part, context: Context): Promise<void> {
  let cursors = writeCursors(end ? { [log.alias]: end } : {});
  return repeat(context, RECONNECT_MS, async (signal) => {
    const path = `${log.path}/follow?${queryOf(log, { cursors })}`;
    for await (const { event, id, data = '' } of context.api.events(path, signal)) {
      if (event === 'lines') printEntries(JSON.parse(data).entries, context);
      if (event === 'gap') printGap(JSON.parse(data), context);
      if (event === 'problem') context.out.problem(JSON.parse(data).problem);
      cursors = id || cursors;
    }
  });
}

function withNodeHint(error: unknown, cluster: string): unknown {
  if (!(error instanceof Failure && error.problem.code === 'NOT-FOUND')) return error;
  const command = deckCommand.onCluster('status', cluster);
  const remedy = { en: `To list the nodes: ${command}`, zh: `查看节点列表：${command}` };
  return new Failure({ ...error.problem, remedy }, error.exitCode);
}

async function onlyNode({ id, name }: Cluster, { api }: Context): Promise<string> {
  const { nodes } = (await api.get<{ spec: ClusterSpec }>(`/clusters/${id}/draft`)).spec;
  const [only, other] = nodes;
  if (only && !other) return only.alias;
  const aliases = nodes.map(({ alias }) => alias).join(', ');
  throw new UsageError({
    en: `logs needs the alias of a node of ${name}: ${aliases}`,
    zh: `logs 需要 ${name} 中某个节点的别名：${aliases}`,
  });
}

/** Prints the end of a node's log. If the node is down it adds the cause, because a killed process logs nothing. */
export const logs: ClientCommand = async (_, context) => {
  const { api, out, flags, args: [cluster = '', given] = [] } = context;
  const count = countOf('lines', flags.lines, 0) ?? DEFAULT_LINES;
  const filter = filterOf(context);
  const found = await api.cluster(cluster);
  const { id, name } = found;
  const alias = given || (await onlyNode(found, context));
  const log = { path: `/clusters/${id}/logs`, alias, filter };
  if (alias.includes(',')) throw new UsageError({ en: 'logs takes one node', zh: 'logs 只能指定一个节点' });
  const tail = await readTail(log, count, context).catch((error: unknown) => {
    throw withNodeHint(error, name);
  });
  const { entries, note, problem } = tail;
  printEntries(entries, context);
  if (note) out.progress(note);
  if (entries.length === 0 && count > 0 && !problem)
    out.progress(
      flags.level
        ? { en: 'The log has no entries at this level or above.', zh: '日志中没有该级别及以上的记录。' }
        : { en: 'The log is empty.', zh: '日志为空。' },
    );
  const outage = (await readOutages(id, context)).find((each) => each.alias === alias);
  if (outage) for (const line of ['', ...outageLines(outage)]) out.progress(line);
  if (problem) throw new Failure(problem, EXIT.problem);
  if (flags.follow) await follow(log, tail, context);
  else out.result({ entries, outage });
  return EXIT.ok;
};
