import 'server-only';
import { Readable } from 'node:stream';
import { createGzip } from 'node:zlib';
import { nodesByAlias } from '@/lib/cluster/records/resolve-nodes';
import type { RoleName } from '@/lib/core/access/roles';
import { closeOnError } from '@/lib/core/async/closing';
import { webStream } from '@/lib/core/http/web-stream';
import { admitToLog } from './access';
import { byteCleaner } from './clean';
import { openLog } from './open';
import type { LogReader } from './reader';
import type { DownloadQuery } from './request';

const CHUNK_BYTES = 1024 * 1024;
/** A longer log is truncated to its newest part. maxLogSize is 1 GiB by default. */
const MAX_BYTES = 1024 * CHUNK_BYTES;
const GZIP_FROM_BYTES = 4 * CHUNK_BYTES;
/** Longer lines are masked in pieces. */
const LINE_BYTES = 4 * CHUNK_BYTES;
const LF = 10;

export interface LogDownload {
  body: ReadableStream<Uint8Array>;
  fileName: string;
  type: string;
}

type CleanBytes = (bytes: Buffer) => Buffer;

/** Yields the file's cleaned lines in batches, from `from` to where the file ended when the download started. */
async function* cleanedLines(
  reader: LogReader,
  file: string,
  from: number,
  to: number,
  clean: CleanBytes,
): AsyncGenerator<Buffer> {
  if (from > 0) yield Buffer.from(`[... ${from} bytes left out ...]\n`);
  let rest = Buffer.alloc(0);
  for (let at = from; at < to; ) {
    const { bytes } = await reader.read(at, Math.min(CHUNK_BYTES, to - at), file);
    if (bytes.length === 0) break;
    at += bytes.length;
    const all = Buffer.concat([rest, bytes]);
    const end = all.lastIndexOf(LF) + 1;
    const cut = end > 0 ? end : all.length > LINE_BYTES ? all.length : 0;
    if (cut > 0) yield clean(all.subarray(0, cut));
    rest = all.subarray(cut);
  }
  if (rest.length > 0) yield clean(rest);
}

/** An error on the host must fail the browser's download, not truncate it. Reading must stop when the client disconnects. */
function compressed(lines: Readable): Readable {
  const zip = createGzip();
  lines.on('error', (error) => zip.destroy(error));
  zip.on('close', () => lines.destroy());
  return lines.pipe(zip);
}

/** Returns a node's current log, at most its newest GiB, compressed if it exceeds 4 MiB. Throws AUTH-FORBIDDEN, NOT-FOUND and the errors of `openLog`. */
export async function logDownload(
  clusterId: string,
  { node: alias, kind, via }: DownloadQuery,
  role: RoleName,
  signal: AbortSignal,
): Promise<LogDownload> {
  const hide = await admitToLog(clusterId, kind, role);
  const [node] = await nodesByAlias(clusterId, [alias]);
  const mask = await byteCleaner(clusterId);
  // The mark of a masked value is outside Latin-1.
  const clean: CleanBytes = (bytes) =>
    mask(Buffer.from(hide(bytes.toString('latin1')).replaceAll('…', '***'), 'latin1'));
  const options = { clusterId, kind, way: via, searching: true, signal };
  const { reader } = await openLog(node as NonNullable<typeof node>, options);
  return closeOnError(reader, async () => {
    const { size, file } = await reader.read(0, 0, '');
    const from = Math.max(0, size - MAX_BYTES);
    const lines = Readable.from(cleanedLines(reader, file, from, size, clean));
    // Not in the generator, which never starts if the download is cancelled at once.
    lines.once('close', () => reader.close());
    const gzip = size - from > GZIP_FROM_BYTES;
    const body = gzip ? compressed(lines) : lines;
    return {
      body: webStream(body),
      fileName: `${alias}${kind === 'log' ? '' : `_${kind}`}.log${gzip ? '.gz' : ''}`,
      type: gzip ? 'application/gzip' : 'text/plain; charset=utf-8',
    };
  });
}
