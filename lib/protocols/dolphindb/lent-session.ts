import type { CallOptions, DdbArg, DdbSession, RunOptions, Session } from './session';
import type { Certificate } from './tls';
import { connectionClosed } from './transport-errors';
import type { DdbValue } from './value';

/** One query, whose later lines each begin a clause, or one call. Any other script may leave a variable behind. */
const STATELESS =
  /^(?:(?:select|exec) [^;\n]*(?:\n(?:from|where|group by|order by) [^;\n]*)*|\w+\([^;\n{]*\))$/;

/** One caller's turn with a shared session. Closing it gives the session back, unless the caller may have left something in it. */
export class LentSession implements DdbSession {
  readonly host: string;
  readonly port: number;
  readonly site: string;
  readonly id: string;
  readonly certificate: Certificate | undefined;
  /** Each caller signs in itself, so a changed password or a locked account shows at once. */
  user = 'guest';
  private pending = 0;
  private isClean = true;
  private isClosed = false;

  constructor(
    private readonly session: Session,
    private readonly giveBack: () => void,
  ) {
    this.host = session.host;
    this.port = session.port;
    this.site = session.site;
    this.id = session.id;
    this.certificate = session.certificate;
  }

  get open(): boolean {
    return !this.isClosed && this.session.open;
  }

  call(name: string, args?: DdbArg[], options?: CallOptions): Promise<DdbValue> {
    return this.use(() => this.session.call(name, args, options));
  }

  run(script: string, options?: RunOptions): Promise<DdbValue> {
    this.isClean &&= STATELESS.test(script);
    return this.use(() => this.session.run(script, options));
  }

  async login(user: string, password: string, options?: CallOptions): Promise<void> {
    try {
      await this.use(() => this.session.login(user, password, options));
      this.user = user;
    } catch (error) {
      this.isClean = false;
      throw error;
    }
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    if (!this.isClean || this.pending > 0) this.session.close();
    this.giveBack();
  }

  private async use<T>(work: () => Promise<T>): Promise<T> {
    if (this.isClosed) throw connectionClosed(this.site);
    this.pending++;
    try {
      return await work();
    } finally {
      this.pending--;
    }
  }
}
