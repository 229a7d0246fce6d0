// Finds what a node has logged since the last scan, in whichever files hold it.
import { isAppError, toAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { HostLogReader } from '@/lib/monitoring/logs/host-reader';
import type { LogReader } from '@/lib/monitoring/logs/reader';
import type { LogCursor } from '@/lib/monitoring/logs/types';
import { readAll, type Scan, searchAll } from './log-scan';

/** Up to this much, one call to the server is cheaper than a search on the host. */
const QUIET_BYTES = 256 * 1024;
const STAMP_BYTES = 26;
const MAX_ROTATIONS = 20;

/** How far a node's log was read. */
export interface Position {
  /** In the file that has the log's name. Absent before the first scan. */
  end?: number | undefined;
  /** That file's first timestamp, which identifies it even in a compressed copy. Empty if it has none. */
  began?: string | undefined;
  /** In the file that had that name. `file` is empty until the host has identified it. */
  renamed?: LogCursor | undefined;
}

export interface HostLog {
  named: HostLogReader;
  /** The file that the node writes to instead, if any. */
  renamed(): Promise<HostLogReader | undefined>;
}

type Reader = Pick<LogReader, 'read'>;

export interface LogSources {
  server: Reader;
  onHost(work: (log: HostLog) => Promise<Position>): Promise<Position>;
}

interface Head {
  file: string;
  size: number;
  began: string;
}

const maybeRenamed = ({ en, zh }: Text): Text => ({
  en: `Deck cannot check the node’s rotated log for new lines. ${en} With logrotate, use copytruncate.`,
  zh: `Deck 无法检查该节点已轮转的日志中是否有新内容。${zh}使用 logrotate 时，请配置 copytruncate。`,
});

async function headOf(reader: Reader, wanted = ''): Promise<Head> {
  const { bytes, size, file } = await reader.read(0, STAMP_BYTES, wanted);
  const text = Buffer.from(bytes).toString('latin1');
  return { file, size, began: /^\d{4}-[\d T:.-]{14,}/.exec(text)?.[0] ?? '' };
}

const unless =
  (code: string) =>
  (error: unknown): undefined => {
    if (!isAppError(error) || error.code !== code) throw error;
  };

/** A busy log outgrows the old offset soon after a rotation, so its size alone does not show one. */
const isSameFile = ({ end = 0, began }: Position, head: Head): boolean =>
  head.size >= end && (!began || began === head.began);

const isInUse = (before: Position, head: Head): boolean =>
  head.size > 0 && isSameFile(before, head) && !before.renamed?.file;

const startOf = (before: Position, head: Head): number =>
  isSameFile(before, head) ? (before.end ?? head.size) : 0;

const formerOf = ({ renamed, end }: Position): LogCursor | undefined =>
  renamed ?? (end === undefined ? undefined : { file: '', offset: end });

/** Returns the rotated file that began at this time, and those after it. */
async function rotatedSince(named: HostLogReader, began: string): Promise<Head[]> {
  const heads: Head[] = [];
  for (const file of (await named.files()).slice(0, -1).slice(-MAX_ROTATIONS).toReversed()) {
    const head = await headOf(named, file).catch(unless('LOG-ROTATED'));
    if (head && head.began >= began) heads.push(head);
  }
  return heads.sort((a, b) => a.began.localeCompare(b.began));
}

/** Searches the files that had the log's name. Returns the position in one that the node still writes to. */
async function searchFormer(log: HostLog, before: Position, scan: Scan): Promise<LogCursor | undefined> {
  const last = formerOf(before);
  const open = await log.renamed();
  if (open) {
    const { file, size } = await headOf(open);
    const isOther = last && ((last.file && last.file !== file) || last.offset > size);
    return {
      file,
      offset: await searchAll(open, { file, offset: isOther ? 0 : (last?.offset ?? size) }, size, scan),
    };
  }
  if (last?.file) {
    // The node has closed it. Its last lines may say why the node exited.
    const head = await headOf(log.named, last.file).catch(unless('LOG-ROTATED'));
    if (head) await searchAll(log.named, last, head.size, scan, true);
  } else if (last && before.began)
    for (const { file, size, began } of await rotatedSince(log.named, before.began))
      await searchAll(
        log.named,
        { file, offset: began === before.began ? last.offset : 0 },
        size,
        scan,
        true,
      );
  return undefined;
}

async function searchNamed({ named }: HostLog, before: Position, scan: Scan, head: Head): Promise<Position> {
  const cursor = { file: head.file, offset: startOf(before, head) };
  return { end: await searchAll(named, cursor, head.size, scan), began: head.began };
}

/** An idle log costs one call. */
async function servedHead(server: Reader, { end, began }: Position): Promise<Head> {
  const { size } = await server.read(0, 0, '');
  return size === end && began !== undefined ? { file: '', size, began } : headOf(server);
}

/**
 * Scans a quiet log through the node's agent or controller, and a busy or rotated one on its host. Either stands in
 * for the other. Throws if neither can read the log. The first scan only notes where the log ends.
 */
export async function scanNewLines(
  { server, onHost }: LogSources,
  before: Position,
  scan: Scan,
): Promise<Position> {
  const served = await servedHead(server, before).catch(toAppError);
  const throughServer = async (): Promise<Position> => {
    if (isAppError(served)) throw served;
    const { size, began } = served;
    const from = startOf(before, served);
    return { end: from === size ? size : await readAll(server, from, size, scan), began };
  };
  const isPlain = !isAppError(served) && isInUse(before, served);
  if (isPlain && served.size - startOf(before, served) <= QUIET_BYTES) return throughServer();
  try {
    return await onHost(async (log) => {
      const head = await headOf(log.named).catch(unless('LOG-MISSING'));
      // The server may write to another path than the one that Deck has stored.
      const isElsewhere = !isAppError(served) && served.size > 0 && served.began !== head?.began;
      if (isElsewhere) return throughServer();
      const renamed = head && isInUse(before, head) ? undefined : await searchFormer(log, before, scan);
      if (head) return { ...(await searchNamed(log, before, scan, head)), renamed };
      // Without logrotate's `create`, no file has the log's name.
      return renamed ? { end: 0, renamed } : throughServer();
    });
  } catch (error) {
    const position = await throughServer();
    if (isPlain) return position;
    scan.gaps.push(maybeRenamed(toAppError(error).text));
    return { ...position, renamed: formerOf(before) };
  }
}
