import type { DdbArg } from './arguments';
import type { NodeAddress } from './node-policy';
import type { Certificate } from './tls';
import type { DdbValue } from './value';
import type { Page } from './values';

export interface CallOptions {
  /**
   * Timeout in ms. A node that shows signs of life gets a grace period on top (`overdue.ts`). If a sent call times
   * out, the session is closed. A scan has a limit of minutes, which this can only lengthen.
   */
  timeoutMs?: number;
  /** Closes the connection when aborted. */
  signal?: AbortSignal;
  /** Part of a long result. */
  page?: Page;
  /** Called when the call is sent. The connection outlives a timeout until the node has `finished` with the call. */
  onSent?: (finished: Promise<void>) => void;
}

export interface RunOptions extends CallOptions {
  /** Called with each printed message, in order, before the result arrives. */
  onPrint?: (text: string) => void;
}

export interface OpenOptions extends NodeAddress {
  /** Total timeout in ms for the TCP connection, WebSocket upgrade and handshake. */
  timeoutMs?: number;
}

/** A connection to one node. Calls run one at a time, each with a timeout. A closed session never reconnects; open a new one. */
export interface DdbSession {
  readonly host: string;
  readonly port: number;
  /** `host:port`. */
  readonly site: string;
  /** Absent if the connection is not encrypted. */
  readonly certificate?: Certificate | undefined;
  /** The session id assigned by the server. */
  readonly id: string;
  /** Signed-in user; `guest` before login. */
  readonly user: string;
  readonly open: boolean;
  /** Calls a server function with typed arguments; no script is run. */
  call(name: string, args?: DdbArg[], options?: CallOptions): Promise<DdbValue>;
  /** Runs a script. */
  run(script: string, options?: RunOptions): Promise<DdbValue>;
  /** Signs this session in; throws DDB-AUTH, DDB-CERTIFICATE or DDB-UNENCRYPTED and leaves the session usable as guest. */
  login(user: string, password: string, options?: CallOptions): Promise<void>;
  /** Gives up the pending call, and continues on a new connection. Returns false, with no change, if there is none. */
  renew?(): Promise<boolean>;
  /** Closes the connection. Pending calls reject with DDB-CLOSED. */
  close(): void;
}
