import type { Client, SFTPWrapper } from 'ssh2';
import type { AppError } from '@/lib/errors';
import { lost, noSudo } from './errors';
import { ExecChannel } from './exec-channel';
import { makeRedactor } from './redact';
import { Slots } from './slots';
import type { SshTarget } from './types';
import type { RemoteProcess, WrapOptions } from './wrap';

/** State shared by all calls on one connection: the ssh2 client, the channel queue and the connection-lost notification. */
export class Link {
  readonly slots = new Slots();
  /** Running commands, each with whether it runs as root. */
  readonly running = new Map<{ readonly process?: RemoteProcess }, boolean>();
  readonly redact: (line: string) => string;
  private failure?: AppError;
  private reason = 'connection closed by the host';
  private readonly onGone = new Set<(error: AppError) => void>();

  constructor(
    private readonly client: Client,
    readonly target: SshTarget,
  ) {
    this.redact = makeRedactor([target.password, target.sudoPassword, target.passphrase, target.privateKey]);
    client.on('error', (error) => {
      this.reason = /keepalive/i.test(error.message) ? 'no answer for about 7 s' : error.message;
    });
    client.on('close', () => this.fail());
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
    if (sudo === 'none') throw noSudo(this.address, username);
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

  openExec(line: string, terminal = false): Promise<ExecChannel> {
    const options = terminal ? { pty: { term: 'xterm', cols: 200, rows: 50 } } : {};
    return this.call((done) => {
      this.client.exec(line, options, (error, stream) => done(error, stream && new ExecChannel(stream)));
    });
  }

  openSftp(): Promise<SFTPWrapper> {
    return this.call((done) => this.client.sftp(done));
  }

  end(): void {
    this.reason = 'closed by Deck';
    this.client.end();
    this.fail();
  }

  private fail(): void {
    if (this.failure) return;
    this.failure = lost(this.address, this.reason);
    for (const callback of [...this.onGone]) callback(this.failure);
    this.onGone.clear();
    this.client.destroy();
  }
}
