// yazl ships no types. These cover what Deck uses.
declare module 'yazl' {
  import { EventEmitter } from 'node:events';
  import type { PassThrough, Readable } from 'node:stream';

  export class ZipFile extends EventEmitter<{ error: [Error] }> {
    outputStream: PassThrough;
    addBuffer(content: Buffer, name: string): void;
    addFile(file: string, name: string, options?: { mode?: number; compress?: boolean }): void;
    addReadStream(content: Readable, name: string): void;
    end(): void;
  }
}
