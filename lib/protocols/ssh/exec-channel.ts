import type { ClientChannel } from 'ssh2';
import { closeAtOnce } from './close-at-once';

export interface Ending {
  code: number | null;
  signal: string | null;
}

/**
 * A channel that remembers its exit and close. A host may send data, exit status and close in the same packet as
 * the request's success. ssh2 then emits `exit` before code that awaits the channel can listen.
 */
export class ExecChannel {
  exit?: Ending;
  closed = false;
  private onExit: () => void = () => {};
  private onClose: () => void = () => {};

  /** Must be called in ssh2's own callback, not after an await. */
  constructor(
    readonly stream: ClientChannel,
    /** Resolves when everything that the host has sent so far has arrived. */
    readonly roundTrip: () => Promise<void>,
  ) {
    closeAtOnce(stream);
    stream.on('error', () => {});
    stream.on('exit', (code: number | null, signal?: string) => {
      this.exit = { code: code ?? null, signal: signal ?? null };
      this.onExit();
    });
    stream.on('close', () => {
      this.closed = true;
      this.onClose();
    });
  }

  /** Closes the channel and discards its output. ssh2 reports the close only when the output has been read. */
  discard(): void {
    this.stream.close();
    for (const output of [this.stream, this.stream.stderr]) output.removeAllListeners('data').resume();
  }

  /** Calls back when the command exits and when the channel closes, immediately if that has already happened. */
  listen(onExit: () => void, onClose: () => void): void {
    this.onExit = onExit;
    this.onClose = onClose;
    if (this.exit) onExit();
    if (this.closed) onClose();
  }
}
