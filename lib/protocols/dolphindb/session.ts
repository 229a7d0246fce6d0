import { closeOnError } from '@/lib/core/async/closing';
import {
  DDB,
  DdbBool,
  DdbDatabaseError,
  DdbDouble,
  DdbInt,
  DdbLong,
  type DdbObj,
  DdbString,
  DdbVectorInt,
  DdbVectorString,
  DdbVoid,
  parseObject,
} from './client';
import { EXPIRED, within } from './deadline';
import { DdbError, fromServerText } from './errors';
import { type NodeAddress, type NodePolicy, policyOf } from './node-policy';
import { guardedLogin } from './session-login';
import { type Dial, hangUp, newDial } from './socket';
import { type Certificate, startTls } from './tls';
import { type Attempt, chooseTransport } from './transport';
import {
  callTimeout,
  connectionLost,
  connectTimeout,
  unreachable,
  unreadableAnswer,
} from './transport-errors';
import { openNodeTunnel } from './tunnel-hook';
import type { DdbValue } from './value';
import { type Page, toValue } from './values';

/** An argument of a server function: whole numbers become INT, bigint LONG, other numbers DOUBLE, lists STRING or INT vectors. */
export type DdbArg = string | boolean | number | bigint | null | string[] | number[];

export interface CallOptions {
  /**
   * Timeout in ms for queueing and response together. If a sent call times out, the connection is closed and the
   * session is unusable.
   */
  timeoutMs?: number;
  /** Use the server's urgent worker. For light status calls, which must not wait behind queries. */
  urgent?: boolean;
  /** Closes the connection when aborted. */
  signal?: AbortSignal;
  /** Part of a long result. */
  page?: Page;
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
  /** Closes the connection. Pending calls reject with DDB-CLOSED. */
  close(): void;
}

export const DEFAULT_TIMEOUT_MS = 10_000;

function toArg(value: DdbArg): DdbObj {
  if (value === null) return new DdbVoid() as unknown as DdbObj;
  if (typeof value === 'string') return new DdbString(value);
  if (typeof value === 'boolean') return new DdbBool(value);
  if (typeof value === 'bigint') return new DdbLong(value);
  if (typeof value === 'number') {
    return Number.isInteger(value) && Math.abs(value) < 2 ** 31 ? new DdbInt(value) : new DdbDouble(value);
  }
  const numbers = value.length > 0 && value.every((item) => typeof item === 'number');
  return numbers ? new DdbVectorInt(value as number[]) : new DdbVectorString(value as string[]);
}

function cancelled(site: string): DdbError {
  return new DdbError('DDB-CANCELLED', {
    en: `The request to ${site} was cancelled.`,
    zh: `${site} 上的调用已取消。`,
  });
}

function nulInScript(): DdbError {
  return new DdbError('DDB-ERROR', {
    en: 'The script contains a NUL character.',
    zh: '脚本中包含 NUL 字符。',
  });
}

/** A session that exposes the client's raw objects. Internal to this folder. */
export class Session implements DdbSession {
  user = 'guest';
  /** The node's cluster, and why the node must not get a password. */
  loginPolicy: { clusterId?: string; blocked?: DdbError } = {};
  private tail: Promise<unknown> = Promise.resolve();
  private readonly secrets = new Set<string>();
  private ended = false;

  constructor(
    private readonly ddb: DDB,
    private readonly dial: Dial,
    readonly host: string,
    readonly port: number,
    readonly certificate: Certificate | undefined,
  ) {}

  get site(): string {
    return `${this.host}:${this.port}`;
  }

  get id(): string {
    return this.ddb.sid;
  }

  get open(): boolean {
    return !this.ended && this.ddb.connected;
  }

  async call(name: string, args: DdbArg[] = [], options: CallOptions = {}): Promise<DdbValue> {
    const send = () => this.ddb.call(name, args.map(toArg), { urgent: options.urgent });
    return toValue(await this.ask(name, send, options), options.page);
  }

  async run(script: string, options: RunOptions = {}): Promise<DdbValue> {
    return toValue(await this.runRaw(script, options), options.page);
  }

  /** Runs a script and returns the client's raw object, so that callers in this folder can convert it page by page. */
  runRaw(script: string, options: RunOptions = {}): Promise<DdbObj> {
    const { onPrint, urgent } = options;
    const listener = (message: { type: string; data?: unknown }) => {
      if (message.type === 'print') onPrint?.(String(message.data));
    };
    if (script.includes('\0')) return Promise.reject(nulInScript());
    return this.ask('script', () => this.ddb.eval(script, { urgent, listener }), options);
  }

  async login(user: string, password: string, options: CallOptions = {}): Promise<void> {
    const { clusterId, blocked } = this.loginPolicy;
    if (blocked) throw blocked;
    this.secrets.add(password);
    const send = () =>
      this.ddb.call('login', [new DdbString(user), new DdbString(password)], { urgent: true });
    const { timeoutMs = DEFAULT_TIMEOUT_MS, signal } = options;
    await guardedLogin({ site: this.site, clusterId }, { user, password }, timeoutMs, async () => {
      if (signal?.aborted) throw cancelled(this.site);
      // Once the password is sent, ignore the signal and short timeouts: if Deck missed a rejection, it would send
      // the password again.
      await this.ask('login', send, { timeoutMs: Math.max(timeoutMs, DEFAULT_TIMEOUT_MS) });
    });
    this.user = user;
  }

  close(): void {
    this.ended = true;
    hangUp(this.dial);
  }

  private where() {
    return { site: this.site, dial: this.dial };
  }

  private async ask(what: string, send: () => Promise<DdbObj>, options: CallOptions): Promise<DdbObj> {
    const timeoutMs = options.timeoutMs ?? DEFAULT_TIMEOUT_MS;
    const deadline = performance.now() + timeoutMs;
    const before = this.tail;
    let release = () => {};
    const mine = new Promise<void>((resolve) => {
      release = resolve;
    });
    this.tail = before.then(() => mine);
    try {
      const turn = await within(before, timeoutMs, options.signal);
      if (options.signal?.aborted) throw cancelled(this.site);
      if (turn === EXPIRED) throw callTimeout(this.site, what, timeoutMs, false);
      if (!this.open) throw connectionLost(this.where(), this.ddb.error);
      return await this.exchange(what, send, deadline - performance.now(), timeoutMs, options.signal);
    } finally {
      release();
    }
  }

  private async exchange(
    what: string,
    send: () => Promise<DdbObj>,
    leftMs: number,
    timeoutMs: number,
    signal?: AbortSignal,
  ): Promise<DdbObj> {
    let answer: DdbObj | typeof EXPIRED;
    try {
      answer = await within(send(), leftMs, signal);
    } catch (error) {
      throw this.mapError(error);
    }
    if (answer === EXPIRED) {
      this.close();
      throw signal?.aborted ? cancelled(this.site) : callTimeout(this.site, what, timeoutMs, true);
    }
    try {
      return parseObject(answer.buffer ?? new Uint8Array(), answer.le);
    } catch (error) {
      throw unreadableAnswer(this.site, error);
    }
  }

  private mapError(error: unknown): DdbError {
    if (error instanceof DdbDatabaseError) return fromServerText(error.message, this.secrets);
    if (this.open) return unreadableAnswer(this.site, error);
    return connectionLost(this.where(), this.ddb.error ?? error);
  }
}

async function connect(node: NodeAddress, timeoutMs: number, tls?: NodePolicy): Promise<Attempt<Session>> {
  const { host, port } = node;
  const dial = newDial();
  const where = { site: `${host}:${port}`, dial };
  const deadline = performance.now() + timeoutMs;
  const inTime = async <T>(work: Promise<T>): Promise<T> => {
    const done = await within(work, deadline - performance.now());
    if (done === EXPIRED) throw connectTimeout(where, timeoutMs);
    return done;
  };
  try {
    dial.stream = await openNodeTunnel({ host, port }, timeoutMs);
    dial.connected = dial.stream !== undefined;
    const certificate = tls && (await inTime(startTls(dial, node, tls.publicNames)));
    // With TLS the client speaks plain WebSocket inside `dial.stream`.
    const url = `ws://${host.includes(':') ? `[${host}]` : host}:${port}/#${dial.id}`;
    const ddb = new DDB(url, { autologin: false });
    ddb.print_message = false;
    ddb.parse_object = false;
    await inTime(ddb.connect());
    return { ok: true, connection: new Session(ddb, dial, host, port, certificate) };
  } catch (caught) {
    hangUp(dial);
    if (caught instanceof DdbDatabaseError)
      return { ok: false, error: fromServerText(caught.message, []), listening: false };
    return {
      ok: false,
      error: caught instanceof DdbError ? caught : unreachable(where, caught),
      listening: dial.connected,
    };
  }
}

/**
 * Opens a guest session with whichever node responds, over TLS if it serves HTTPS. Throws DDB-UNREACHABLE (nothing
 * is listening, or it is not DolphinDB) or DDB-TIMEOUT (listening but not responding). The timeout applies to each
 * connection attempt.
 */
export async function openSession({ timeoutMs = 5000, ...node }: OpenOptions): Promise<DdbSession> {
  const policy = await policyOf(node);
  if (!policy) {
    const plain = await connect(node, timeoutMs);
    if (plain.ok) return plain.connection;
    throw plain.error;
  }
  const attempt = (tls: boolean) => connect(node, timeoutMs, tls ? policy : undefined);
  const session = await chooseTransport(`${node.host}:${node.port}`, policy, attempt, timeoutMs);
  const blocked = await closeOnError(session, () => policy.check(session.certificate));
  session.loginPolicy = { clusterId: policy.clusterId, blocked };
  return session;
}
