import { closeOnError } from '@/lib/core/async/closing';
import { isFirstPage, isPaged } from './paged-rows';
import { repliesLate } from './reply-times';
import { isRepeatable, isWorthRetrying } from './retry';
import type { CallOptions, DdbArg, DdbSession, RunOptions, Session } from './session';
import type { Certificate } from './tls';
import { connectionClosed } from './transport-errors';
import type { DdbValue } from './value';

/** One query, whose later lines each begin a clause, one call, or a batch of those. Any other script may leave a variable behind. */
const STATELESS =
  /^(?:(?:select|exec) [^;\n]*(?:\n(?:from|where|group by|order by) [^;\n]*)*|\w*\([^;\n{]*\))$/;
/** A paged query may leave this many behind, or a backup would open new sessions for every database. */
const FEW_ROWS = 1000;

/** One caller's turn with a shared session. Closing it gives the session back, unless the caller may have left something in it. */
export class LentSession implements DdbSession {
  readonly host: string;
  readonly port: number;
  readonly site: string;
  /** Each caller signs in itself, so a changed password or a locked account is noticed. */
  user = 'guest';
  private pending = 0;
  private isClean = true;
  private isClosed = false;

  constructor(
    private session: Session,
    private readonly giveBack: (session: Session) => void,
    private readonly reopen: () => Promise<Session>,
  ) {
    this.host = session.host;
    this.port = session.port;
    this.site = session.site;
  }

  get id(): string {
    return this.session.id;
  }

  get certificate(): Certificate | undefined {
    return this.session.certificate;
  }

  get open(): boolean {
    return !this.isClosed && this.session.open;
  }

  call(name: string, args: DdbArg[] = [], options?: CallOptions): Promise<DdbValue> {
    return this.use(
      () => this.session.call(name, args, options),
      isRepeatable(this.site, { name, args }, options),
    );
  }

  async run(script: string, options?: RunOptions): Promise<DdbValue> {
    const wasClean = this.isClean;
    // A new session with a busy node costs more than the rows that a paged query leaves behind.
    this.isClean &&= STATELESS.test(script) || (isFirstPage(script) && repliesLate(this.site));
    const reply = await this.use(
      () => this.session.run(script, options),
      !isPaged(script) && isRepeatable(this.site, { script }, options),
    );
    if (isFirstPage(script) && reply.form === 'table' && reply.total <= FEW_ROWS && this.pending === 0)
      this.isClean = wasClean;
    return reply;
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
    this.giveBack(this.session);
  }

  private async use<T>(work: () => Promise<T>, mayRepeat = false): Promise<T> {
    if (this.isClosed) throw connectionClosed(this.site);
    this.pending++;
    try {
      return await work();
    } catch (error) {
      if (!mayRepeat || !this.isClean || this.session.open || !isWorthRetrying(error)) throw error;
      if (!(await this.renew())) throw error;
      return await work();
    } finally {
      this.pending--;
    }
  }

  /** The caller continues as the same user. */
  async renew(): Promise<boolean> {
    const old = this.session;
    try {
      const fresh = await this.reopen();
      await closeOnError(fresh, async () => {
        if (old.signedIn && this.user === old.user) await fresh.login(old.user, old.signedIn.password);
        if (this.isClosed || this.session !== old) throw connectionClosed(this.site);
      });
      this.session = fresh;
    } catch {
      return false;
    }
    old.close();
    return true;
  }
}
