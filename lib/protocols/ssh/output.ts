import { StringDecoder } from 'node:string_decoder';

const HALF_BYTES = 512 * 1024;
const LINE_CHARS = 64 * 1024;

/** Keeps the first and the last 512 KiB of a stream, so that no output can fill the memory. */
export class BoundedOutput {
  private head: Buffer[] = [];
  private tail: Buffer[] = [];
  private headBytes = 0;
  private tailBytes = 0;
  private droppedBytes = 0;

  push(chunk: Buffer): void {
    const room = HALF_BYTES - this.headBytes;
    const first = chunk.subarray(0, Math.max(0, room));
    if (first.length > 0) {
      this.head.push(first);
      this.headBytes += first.length;
    }
    const rest = chunk.subarray(first.length);
    if (rest.length > 0) this.pushTail(rest);
  }

  private pushTail(chunk: Buffer): void {
    this.tail.push(chunk);
    this.tailBytes += chunk.length;
    while (this.tailBytes - (this.tail[0]?.length ?? 0) >= HALF_BYTES) {
      const gone = this.tail.shift()?.length ?? 0;
      this.tailBytes -= gone;
      this.droppedBytes += gone;
    }
  }

  get isWhole(): boolean {
    return this.droppedBytes === 0;
  }

  /** Returns the retained output, with a line that reports how much was omitted. */
  text(): string {
    if (this.isWhole) return Buffer.concat([...this.head, ...this.tail]).toString('utf8');
    const head = Buffer.concat(this.head);
    const tail = Buffer.concat(this.tail);
    const note = `\n[... ${this.droppedBytes} bytes left out ...]\n`;
    return (
      head.subarray(0, cleanEnd(head)).toString('utf8') +
      note +
      tail.subarray(cleanStart(tail)).toString('utf8')
    );
  }
}

const CODE_DIGITS = 3;

/** Reads a stream up to a mark, which a three-digit code follows. */
export class MarkedOutput {
  readonly kept = new BoundedOutput();
  /** What may be the start of the mark. Undefined after the end. */
  private held: Buffer | undefined = Buffer.alloc(0);
  private settle: (code: number | null) => void = () => {};
  /** Null if the stream ended without the mark. */
  readonly code = new Promise<number | null>((resolve) => {
    this.settle = resolve;
  });

  constructor(private readonly mark: string) {}

  push(chunk: Buffer): void {
    if (!this.held) return;
    const bytes = Buffer.concat([this.held, chunk]);
    const length = this.mark.length + CODE_DIGITS;
    const at = bytes.indexOf(this.mark);
    const isComplete = at >= 0 && at + length <= bytes.length;
    const own = isComplete ? at : Math.max(0, bytes.length - length);
    this.kept.push(bytes.subarray(0, own));
    this.held = isComplete ? undefined : bytes.subarray(own);
    if (isComplete) this.settle(Number(bytes.toString('latin1', at + this.mark.length, at + length)));
  }

  end(): void {
    if (this.held) this.kept.push(this.held);
    this.held = undefined;
    this.settle(null);
  }
}

const isContinuation = (byte: number | undefined) => byte !== undefined && (byte & 0xc0) === 0x80;

function cleanEnd(bytes: Buffer): number {
  let end = bytes.length;
  while (end > 0 && bytes.length - end < 3 && isContinuation(bytes[end - 1])) end--;
  return end > 0 && (bytes[end - 1] ?? 0) >= 0xc0 ? end - 1 : end === bytes.length ? end : bytes.length;
}

function cleanStart(bytes: Buffer): number {
  let start = 0;
  while (start < 3 && isContinuation(bytes[start])) start++;
  return start;
}

/** Splits a byte stream into lines without ever splitting a character. A line over 64 Ki characters arrives in pieces. */
export class LineSplitter {
  private readonly decoder = new StringDecoder('utf8');
  private rest = '';

  constructor(private readonly onLine: (line: string) => void) {}

  push(chunk: Buffer): void {
    this.rest += this.decoder.write(chunk);
    this.emitLines();
  }

  /** Emits the last line if the stream ended without a newline. */
  end(): void {
    this.rest += this.decoder.end();
    this.emitLines();
    if (this.rest) this.onLine(this.rest);
    this.rest = '';
  }

  private emitLines(): void {
    const lines = this.rest.split('\n');
    this.rest = lines.pop() ?? '';
    for (const line of lines) this.emit(line.endsWith('\r') ? line.slice(0, -1) : line);
    while (this.rest.length > LINE_CHARS) {
      this.onLine(this.rest.slice(0, LINE_CHARS));
      this.rest = this.rest.slice(LINE_CHARS);
    }
  }

  private emit(line: string): void {
    for (let at = 0; at === 0 || at < line.length; at += LINE_CHARS)
      this.onLine(line.slice(at, at + LINE_CHARS));
  }
}
