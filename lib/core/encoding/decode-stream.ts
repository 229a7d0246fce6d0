import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { decodeLine, markedEncoding, plainBytes, requireReadable } from './decode';

type Chunks = AsyncIterable<Uint8Array>;

const SAMPLE_BYTES = 256;
const SLICE_BYTES = 8192;
const NULS = Buffer.alloc(4096);

/** Returns the first bytes of a stream, and the whole stream. */
async function peek(source: Chunks): Promise<[Buffer, Chunks]> {
  const iterator = source[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < SAMPLE_BYTES) {
    const next = await iterator.next();
    if (next.done) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* whole(): Chunks {
    try {
      yield head;
      for (let next = await iterator.next(); !next.done; next = await iterator.next()) yield next.value;
    } finally {
      await iterator.return?.();
    }
  }
  return [head, whole()];
}

/** Unpacks gzip, converts UTF-16 to UTF-8 and drops a byte order mark. */
async function* plainChunks(source: Chunks): Chunks {
  let [head, chunks] = await peek(source);
  if (head[0] === 0x1f && head[1] === 0x8b) {
    // An error destroys the last stream, so it reaches the reader.
    const unpacked = pipeline(
      Readable.from(chunks, { objectMode: false }),
      createGunzip({ chunkSize: 65_536 }),
      () => {},
    );
    [head, chunks] = await peek(unpacked);
  }
  // Only the beginning counts, because a message may quote any bytes.
  requireReadable(plainBytes(head.subarray(0, SAMPLE_BYTES)).toString('latin1'), 'log');
  const marked = markedEncoding(head);
  const decoder = marked && marked !== 'utf-8' && new TextDecoder(marked);
  let skip = marked === 'utf-8' ? 3 : 0;
  for await (const chunk of chunks) {
    yield decoder ? Buffer.from(decoder.decode(chunk, { stream: true })) : chunk.subarray(skip);
    skip = 0;
  }
}

/** Small batches die young in the garbage collector; large arrays of short lines pile up. */
async function* inSlices(chunks: Chunks): Chunks {
  for await (const chunk of chunks)
    for (let at = 0; at < chunk.length; at += SLICE_BYTES) yield chunk.subarray(at, at + SLICE_BYTES);
}

function withoutNuls(chunk: Buffer): string {
  let start = 0;
  while (NULS.equals(chunk.subarray(start, start + NULS.length))) start += NULS.length;
  return chunk.toString('latin1', start).replace(/\0+/g, '');
}

const decoded = (line: string): string =>
  /[\x80-\xff]/.test(line) ? decodeLine(Buffer.from(line, 'latin1')) : line;

/**
 * Yields the lines of a log in batches, in bounded memory. Reads gzip, every encoding of `decodeText`, and LF, CRLF
 * and CR. Drops NUL bytes, which `copytruncate` leaves, and cuts each line at `maxLineBytes`.
 * Throws FILE-ENCODING, the source's errors, and zlib's for a damaged archive.
 */
export async function* decodeLines(source: Chunks, maxLineBytes = 16_384): AsyncGenerator<string[]> {
  let partial = '';
  let afterCr = false;
  for await (const chunk of inSlices(plainChunks(source))) {
    const text = withoutNuls(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length));
    if (text === '') continue;
    const lines = (partial + (afterCr && text[0] === '\n' ? text.slice(1) : text)).split(/\r\n|\n|\r/);
    afterCr = text.endsWith('\r');
    partial = (lines.pop() as string).slice(0, maxLineBytes);
    if (lines.length > 0) yield lines.map((line) => decoded(line.slice(0, maxLineBytes)));
  }
  if (partial !== '') yield [decoded(partial)];
}
