import { closeOnError } from '@/lib/core/async/closing';
import { type DdbArg, toArg } from './arguments';
import { type DDB, DdbDatabaseError, type DdbObj, parseObject } from './client';
import { connect, type Link, responds } from './connect';
import { type Priced, priceCall, priceScript } from './costs';
import { EXPIRED, within } from './deadline';
import { type DdbError, fromServerText } from './errors';
import { type NodeAddress, policyOf } from './node-policy';
import { queueScan } from './scans';
import { guardedLogin } from './session-login';
import { hangUp } from './socket';
import type { Certificate } from './tls';
import { type Attempt, chooseTransport } from './transport';
import { callTimeout, cancelled, connectionLost, nulInScript, unreadableAnswer } from './transport-errors';
import type { DdbValue } from './value';
import { type Page, toValue } from './values';

export type { DdbArg };

export interface CallOptions {
  /**
   * Timeout in ms for queueing and response together. If a sent call times out, the connection is closed and the
   * session is unusable. A scan has a limit of minutes, which this can only lengthen.
   */
  timeoutMs?: number;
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

const USER_SCRIPT: Priced = { name: 'script', cost: 'ordinary' };

interface Request extends Priced {
  /** Equal for requests that can share a result. */
  text: string;
  send(urgent: boolean): Promise<DdbObj>;
}

/** A session that exposes the client's raw objects. Internal to this folder. */
export class Session implements DdbSession {
  user = 'guest';
  private tail: Promise<unknown> = Promise.resolve();
  private readonly secrets = new Set<string>();
  private ended = false;
  /** Ends the wait for a scan. */
  private leaveScan: ((reason: DdbError) => void) | undefined;
  private isScanning = false;
  private readonly ddb: DDB;
  readonly host: string;
  readonly port: number;
  readonly certificate: Certificate | undefined;

  constructor(private readonly link: Link) {
    this.ddb = link.ddb;
    this.host = link.node.host;
    this.port = link.node.port;
    this.certificate = link.certificate;
  }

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
    const send = (urgent: boolean) => this.ddb.call(name, args.map(toArg), { urgent });
    const request = { ...priceCall(name, args.at(-1)), text: `${name}(${args})`, send };
    return toValue(await this.ask(request, options), options.page);
  }

  async run(script: string, options: RunOptions = {}): Promise<DdbValue> {
    return toValue(await this.runRaw(script, options, priceScript(script)), options.page);
  }

  /** Returns the client's raw object, to be converted page by page. A user's script is ordinary, whatever it calls. */
  runRaw(script: string, options: RunOptions = {}, priced = USER_SCRIPT): Promise<DdbObj> {
    const { onPrint } = options;
    const listener = (message: { type: string; data?: unknown }) => {
      if (message.type === 'print') onPrint?.(String(message.data));
    };
    if (script.includes('\0')) return Promise.reject(nulInScript());
    // Any other script may leave something in its session, so it cannot be shared.
    const text = /^(select|exec) /.test(script) ? script : `${this.link.dial.id} ${script}`;
    return this.ask(
      { ...priced, text, send: (urgent) => this.ddb.eval(script, { urgent, listener }) },
      options,
    );
  }

  async login(user: string, password: string, options: CallOptions = {}): Promise<void> {
    // The policy may have changed since a shared session was opened.
    const policy = await policyOf(this.link.node);
    const clusterId = policy?.clusterId;
    const blocked = await policy?.check(this.certificate);
    if (blocked) throw blocked;
    this.secrets.add(password);
    const { timeoutMs = DEFAULT_TIMEOUT_MS, signal } = options;
    await guardedLogin({ site: this.site, clusterId }, { user, password }, timeoutMs, async () => {
      if (signal?.aborted) throw cancelled(this.site);
      // Once the password is sent, ignore the signal and short timeouts: if Deck missed a rejection, it would send
      // the password again.
      await this.call('login', [user, password], { timeoutMs: Math.max(timeoutMs, DEFAULT_TIMEOUT_MS) });
    });
    this.user = user;
  }

  close(): void {
    this.ended = true;
    this.leaveScan?.(connectionLost(this.where()));
    // Only the response tells when the node is free for the next scan.
    if (!this.isScanning) hangUp(this.link.dial);
  }

  private where() {
    return { site: this.site, dial: this.link.dial };
  }

  private async ask(request: Request, options: CallOptions): Promise<DdbObj> {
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
      if (turn === EXPIRED) throw callTimeout(this.site, request.name, timeoutMs, false);
      if (!this.open) throw connectionLost(this.where(), this.ddb.error);
      if (request.cost === 'scan') return await this.scan(request, options);
      const answer = await within(this.exchange(request), deadline - performance.now(), options.signal);
      if (answer !== EXPIRED) return answer;
      this.close();
      throw options.signal?.aborted
        ? cancelled(this.site)
        : callTimeout(this.site, request.name, timeoutMs, true);
    } finally {
      release();
    }
  }

  private async scan(request: Request, { timeoutMs = 0, signal }: CallOptions): Promise<DdbObj> {
    const wait = new AbortController();
    const cancel = (): void => wait.abort(cancelled(this.site));
    signal?.addEventListener('abort', cancel);
    this.leaveScan = (reason) => wait.abort(reason);
    const send = (): Promise<DdbObj> => {
      this.isScanning = true;
      return this.exchange(request).finally(() => {
        this.isScanning = false;
        if (this.ended) this.close();
      });
    };
    try {
      return await queueScan({
        site: this.site,
        sessionId: this.id,
        name: request.name,
        key: `${this.user} ${request.text}`,
        timeoutMs,
        signal: wait.signal,
        send,
        hangUp: () => hangUp(this.link.dial),
        isAlive: () => responds(this.link),
      });
    } finally {
      signal?.removeEventListener('abort', cancel);
      this.leaveScan = undefined;
      if (this.isScanning || wait.signal.aborted) this.close();
    }
  }

  private async exchange({ send, cost }: Request): Promise<DdbObj> {
    let answer: DdbObj;
    try {
      answer = await send(cost === 'constant');
    } catch (error) {
      throw this.mapError(error);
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

/**
 * Opens a guest session with whichever node responds, over TLS if it serves HTTPS. Throws DDB-UNREACHABLE (nothing
 * is listening, or it is not DolphinDB) or DDB-TIMEOUT (listening but not responding). The timeout applies to each
 * connection attempt.
 */
export async function openSession({ timeoutMs = 5000, ...node }: OpenOptions): Promise<DdbSession> {
  const policy = await policyOf(node);
  const attempt = async (tls: boolean): Promise<Attempt<Session>> => {
    const made = await connect(node, timeoutMs, tls ? policy : undefined);
    return made.ok ? { ok: true, connection: new Session(made.connection) } : made;
  };
  if (!policy) {
    const plain = await attempt(false);
    if (plain.ok) return plain.connection;
    throw plain.error;
  }
  const session = await chooseTransport(`${node.host}:${node.port}`, policy, attempt, timeoutMs);
  await closeOnError(session, async () => policy.record?.(session.certificate));
  return session;
}
