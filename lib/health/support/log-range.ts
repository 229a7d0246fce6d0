import { decodeLine } from '@/lib/core/encoding/decode';
import { headOfLine, linesOf } from '@/lib/monitoring/logs/entries';
import type { LogReader } from '@/lib/monitoring/logs/reader';
import { findTimeIn } from '@/lib/monitoring/logs/rotated';
import type { LogKind } from '@/lib/monitoring/logs/types';

const CHUNK_BYTES = 2 ** 20;
const LF = 10;

export interface LogExcerpt {
  text: string;
  /** Older text was left out to keep the limit. */
  isCut: boolean;
}

/** After a cut it starts at an entry, because the rest of a call cannot be recognised as secret. */
class Lines {
  private rest = Buffer.alloc(0);
  text = '';

  constructor(
    private readonly kind: LogKind,
    private skipping: boolean,
    private isMidLine = skipping,
  ) {}

  push(bytes: Uint8Array, isLast: boolean): void {
    const all = Buffer.concat([this.rest, bytes]);
    const end = isLast ? all.length : all.lastIndexOf(LF) + 1;
    this.rest = all.subarray(end);
    const kept: string[] = [];
    for (const line of linesOf(all.subarray(0, end), 0)) {
      if (this.skipping && !this.isMidLine && headOfLine(line, this.kind)) this.skipping = false;
      this.isMidLine = false;
      if (!this.skipping && !line.padding) kept.push(`${decodeLine(line.bytes)}\n`);
    }
    this.text += kept.join('');
  }
}

/** Returns the newest `maxBytes` of the entries from `from` until before `to`, across rotated files. Both are in the node's local time. */
export async function readRange(
  reader: LogReader,
  kind: LogKind,
  { from, to }: { from: string; to: string },
  maxBytes: number,
): Promise<LogExcerpt> {
  const listed = (await reader.files?.()) ?? [];
  const files = listed.length > 0 ? listed : [(await reader.read(0, 0, '')).file];
  const first = await findTimeIn({ reader, files }, from, kind);
  const last = await findTimeIn({ reader, files }, to, kind);
  let text = '';
  let left = maxBytes;
  for (const file of files.slice(files.indexOf(first.file), files.indexOf(last.file) + 1).reverse()) {
    const end = file === last.file ? last.offset : (await reader.read(0, 0, file)).size;
    const wanted = file === first.file ? first.offset : 0;
    const start = Math.max(wanted, end - left);
    const lines = new Lines(kind, start > wanted);
    for (let at = start; at < end; at += CHUNK_BYTES) {
      const { bytes } = await reader.read(at, Math.min(CHUNK_BYTES, end - at), file);
      lines.push(bytes, at + CHUNK_BYTES >= end);
    }
    text = lines.text + text;
    left -= end - start;
    if (start > wanted) return { text, isCut: true };
  }
  return { text, isCut: false };
}

/** Returns the end of a file that has no timestamps. */
export async function readTail(reader: LogReader, maxBytes: number): Promise<LogExcerpt> {
  const { bytes, from } = await reader.read(-maxBytes, maxBytes, '');
  const lines = new Lines('output', false);
  lines.push(bytes, true);
  // The first line is partial, and indented or quoted lines after it may be the arguments of a call.
  return {
    text: from > 0 ? lines.text.replace(/^[^\n]*\n(?:[ \t"'`\\][^\n]*\n)*/, '') : lines.text,
    isCut: from > 0,
  };
}
