import type { Client, SFTPWrapper } from 'ssh2';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { dial } from './dial';
import { lost } from './errors';
import { ExecChannel } from './exec-channel';
import { makeRedactor } from './redact';
import { noSession, noTerminal } from './session-errors';
import { roundTrip, Sessions } from './sessions';
import { Slots } from './slots';
import { noSudo } from './sudo-errors';
import type { SshTarget } from './types';
import type { RemoteProcess, WrapOptions } from './wrap';

const DIAL_MS = 15_000;
const DEFAULT_MAX_SESSIONS = 10;

/** State shared by all calls on one connection: the ssh2 clients, the channel queue and the connection-lost notification. */
export class Link {
  readonly slots = new Slots();
  /** Running commands, each with whether it runs as root. */
  readonly running = new Map<{ readonly process?: RemoteProcess; leaveSudo(): Promise<void> }, boolean>();
  readonly redact: (line: string) => string;
  /** Aborts when the host turns out to allow so few sessions that none may stay idle. */
  readonly fewSessions = new AbortController();
  /** Deck is stopping the running commands, and then closes the connection. */
  isClosing = false;
  private failure?: AppError;
  private readonly sessions: Sessions;
  private readonly onGone = new Set<(error: AppError) => void>();

  constructor(
    client: Client,
    readonly target: SshTarget,
    patienceMs = 0,
  ) {
    this.redact = makeRedactor([target.password, target.sudoPassword, target.passphrase, target.privateKey]);
    this.sessions = new Sessions(
      client,
      {
        address: target.address,
        dial: () => dial(target, { timeoutMs: DIAL_MS }),
        onLost: (reason) => this.fail(reason),
        onLimit: (limit) => {
          if (limit < DEFAULT_MAX_SESSIONS) this.fewSessions.abort();
        },
      },
      patienceMs,
    );
  }

  get address(): string {
    return this.target.address;
  }

  get gone(): AppError | undefined {
    return this.failure;
  }

  /** Returns how to run a command as root, or as the `workAs` user. Throws SSH-NO-SUDO. */
  becoming(root = false): Pick<WrapOptions, 'as' | 'user'> {
    const { username, workAs, sudo } = this.target;
    const user = root || workAs === username ? undefined : workAs;
    if (username === 'root' || !(root || user)) return { as: 'plain', ...(user && { user }) };
    if (sudo === 'none') throw noSudo(this.address, username, user);
    return { as: sudo === 'password' ? 'sudo-password' : 'sudo', ...(user && { user }) };
  }

  /** Calls back once when the connection is lost or closed; returns the function that stops listening. */
  whenGone(callback: (error: AppError) => void): () => void {
    if (this.failure) callback(this.failure);
    else this.onGone.add(callback);
    return () => this.onGone.delete(callback);
  }

  /** Promisifies a callback-style call, and rejects if the connection is lost: ssh2 then drops some callbacks. */
  call<T>(start: (done: (error: Error | null | undefined, value: T) => void) => void): Promise<T> {
    return new Promise((resolve, reject) => {
      const stop = this.whenGone(reject);
      if (this.failure) return;
      try {
        start((error, value) => {
          stop();
          if (error) reject(this.failure ?? error);
          else resolve(value);
        });
      } catch (error) {
        stop();
        reject(this.failure ?? error);
      }
    });
  }

  /** Starts a command line. Throws SSH-NO-SESSION, SSH-LOST or the signal's reason. */
  async openExec(line: string, signal: AbortSignal, terminal = false): Promise<ExecChannel> {
    const options = terminal ? { pty: { term: 'xterm', cols: 200, rows: 50 } } : {};
    const start = (client: Client, closed: () => void) =>
      this.call<ExecChannel>((done) => {
        client.exec(line, options, (error, stream) => {
          stream?.once('close', closed);
          done(error, stream && new ExecChannel(stream, () => roundTrip(client)));
        });
      });
    try {
      return await this.sessions.open(start, signal);
    } catch (error) {
      if (isAppError(error) || !(error instanceof Error) || error === signal.reason) throw error;
      if (/not connected|no response/i.test(error.message))
        throw this.failure ?? lost(this.address, error.message);
      throw (/pseudo-terminal/.test(error.message) ? noTerminal : noSession)(this.address, error);
    }
  }

  openSftp(signal: AbortSignal): Promise<SFTPWrapper> {
    const start = (client: Client, closed: () => void) =>
      this.call<SFTPWrapper>((done) =>
        client.sftp((error, sftp) => {
          sftp?.once('close', closed);
          done(error, sftp);
        }),
      );
    return this.sessions.open(start, signal);
  }

  end(): void {
    this.fail('closed by Deck');
  }

  private fail(reason: string): void {
    if (this.failure) return;
    this.failure = lost(this.address, reason);
    for (const callback of [...this.onGone]) callback(this.failure);
    this.onGone.clear();
    this.sessions.end();
  }
}
