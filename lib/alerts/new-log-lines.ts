// Reads what a node has logged since the last scan.
import 'server-only';
import { logOf } from '@/lib/cluster/installations/paths';
import { processOf } from '@/lib/cluster/installations/process/processes';
import { preferringRoot } from '@/lib/cluster/installations/remote';
import type { ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import { closeAfter } from '@/lib/core/async/closing';
import { isAppError, toAppError } from '@/lib/core/errors';
import { formatBytes } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import { Follower } from '@/lib/monitoring/logs/follower';
import { HostLogReader } from '@/lib/monitoring/logs/host-reader';
import { signedIn } from '@/lib/monitoring/logs/open';
import type { LogReader } from '@/lib/monitoring/logs/reader';
import { renamedLogOf } from '@/lib/monitoring/logs/renamed';
import { ServerLogReader } from '@/lib/monitoring/logs/server-reader';
import type { LogCursor } from '@/lib/monitoring/logs/types';
import type { HostConnection } from '@/lib/protocols/ssh/types';

const LINE_CHARS = 4000;
/** The maximum number of reads per log and round. The rest is read in the next round. */
const MAX_STEPS = 16;
const CONNECT_MS = 6000;
const HOST_MS = 60_000;

/** How far a node's log was read. */
interface Position {
  /** In the file that has the log's name. Absent before the first scan. */
  end?: number | undefined;
  /** In the file that had that name. `file` is empty until the host has identified it. */
  renamed?: LogCursor | undefined;
}

interface NewLines extends Position {
  lines: string[];
  /** Why lines may be missing. */
  gaps: Text[];
}

const skipped = (bytes: number): Text => ({
  en: `The log grew too fast, so ${formatBytes(bytes)} of it were not scanned. If this continues, raise the node’s logLevel.`,
  zh: `日志增长过快，有 ${formatBytes(bytes)} 未被扫描。如果持续出现，请调高该节点的 logLevel。`,
});

const maybeRenamed = ({ en, zh }: Text): Text => ({
  en: `Deck cannot tell whether the node still writes to a rotated log. ${en} With logrotate, use copytruncate.`,
  zh: `Deck 无法判断该节点是否仍在写入已轮转的日志。${zh}使用 logrotate 时，请配置 copytruncate。`,
});

/** Returns the log entries added since offset `from`, and the new end offset. The first read of a log returns no entries. */
export async function linesSince(
  reader: Pick<LogReader, 'read'>,
  from: number | undefined,
): Promise<NewLines & { end: number }> {
  if (from === undefined) return { lines: [], gaps: [], end: (await reader.read(0, 0, '')).size };
  const follower = new Follower(reader, { offset: from, file: '' }, 'log', {
    levels: [],
    text: '',
    ignoreCase: true,
  });
  const lines: string[] = [];
  const gaps: Text[] = [];
  for (let step = 0; step < MAX_STEPS; step++) {
    const { entries, more, gap } = await follower.step();
    lines.push(...entries.map(({ text }) => text.slice(0, LINE_CHARS)));
    if (gap?.what === 'skipped') gaps.push(skipped(gap.bytes));
    if (!more) break;
  }
  return { lines, gaps, end: follower.cursor.offset };
}

/** Returns the rest of a renamed log that the node has closed. It may say why the node exited. */
async function lastLines(reader: LogReader, { file, offset }: LogCursor): Promise<NewLines> {
  try {
    await reader.read(offset, 0, file);
  } catch (error) {
    if (isAppError(error) && error.code === 'LOG-ROTATED') return { lines: [], gaps: [] };
    throw error;
  }
  const read: LogReader['read'] = async (from, length) => ({
    ...(await reader.read(from, length, file)),
    successor: undefined,
  });
  return linesSince({ read }, offset);
}

async function readRenamed(
  conn: HostConnection,
  node: ResolvedNode,
  last: LogCursor | undefined,
): Promise<NewLines> {
  const host = preferringRoot(conn);
  const process = await processOf({ conn, signal: AbortSignal.timeout(HOST_MS) }, node);
  const path = process && (await renamedLogOf(host, process.pid, logOf(node)));
  if (!path)
    return last?.file ? lastLines(new HostLogReader(host, logOf(node)), last) : { lines: [], gaps: [] };
  const reader = new HostLogReader(host, path);
  const { file } = await reader.read(0, 0, '');
  const found = await linesSince(reader, last?.file && last.file !== file ? 0 : last?.offset);
  return { ...found, renamed: { file, offset: found.end } };
}

/** Reads through the node's agent or controller, and also on its host if the log may have been renamed. Throws if that server does not respond. */
export async function newLogLines(
  clusterId: string,
  node: ResolvedNode,
  before: Position,
): Promise<NewLines> {
  const server = new ServerLogReader(await signedIn(node, { clusterId }), node.alias);
  const named = await closeAfter(server, () => linesSince(server, before.end)).catch(toAppError);
  const isInUse = !isAppError(named) && named.end > 0;
  if (isInUse && named.end >= (before.end ?? 0) && !before.renamed?.file) return named;
  const last = before.renamed ?? (before.end === undefined ? undefined : { file: '', offset: before.end });
  const other = await sharedConnection(node.hostId, { timeoutMs: CONNECT_MS })
    .then((conn) => closeAfter(conn, () => readRenamed(conn, node, last)))
    .catch(
      (error: unknown): NewLines => ({
        lines: [],
        gaps: isInUse && !last?.file ? [] : [maybeRenamed(toAppError(error).text)],
        renamed: last,
      }),
    );
  if (!isAppError(named))
    return {
      ...other,
      end: named.end,
      lines: [...other.lines, ...named.lines],
      gaps: [...other.gaps, ...named.gaps],
    };
  // Without logrotate's `create`, no file has the log's name.
  return other.renamed?.file ? { ...other, end: 0 } : { ...other, end: before.end, gaps: [named.text] };
}
