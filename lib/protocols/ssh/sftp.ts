import type { SFTPWrapper } from 'ssh2';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { isAppError } from '@/lib/core/errors/errors';
import type { Link } from './link';
import type { Stop } from './stop';

const IDLE_MS = 2000;
const OPEN_MS = 5000;

/** The host has no SFTP subsystem that answers; files go through a shell instead. */
export class NoSftp extends Error {}

/** One SFTP session on a link, opened at first use, shared by calls at the same time, and closed soon after so that its channel is free again. */
export class SftpSessions {
  private session?: Promise<{ sftp: SFTPWrapper; release: () => void }>;
  private users = 0;
  private idle?: NodeJS.Timeout;
  private missing = false;

  constructor(private readonly link: Link) {}

  /** Runs `work` with the session. Throws NoSftp if the host has no SFTP. */
  async use<T>(stop: Stop, work: (sftp: SFTPWrapper) => Promise<T>): Promise<T> {
    if (this.missing) throw new NoSftp();
    clearTimeout(this.idle);
    this.users++;
    try {
      this.session ??= this.open(stop);
      return await work((await untilAborted(this.session, stop.signal)).sftp);
    } finally {
      this.users--;
      if (this.users === 0) this.idle = setTimeout(() => this.close(), IDLE_MS).unref();
    }
  }

  private async open(stop: Stop) {
    const release = await this.link.slots.acquire(stop.signal).catch((error) => {
      this.session = undefined;
      throw error;
    });
    const opening = this.link.openSftp(stop.signal);
    try {
      const sftp = await untilAborted(opening, AbortSignal.timeout(OPEN_MS));
      sftp.on('error', () => {});
      const own = this.session;
      sftp.on('close', () => {
        if (this.session === own) this.session = undefined;
        release();
      });
      return { sftp, release };
    } catch (error) {
      opening.then((late) => late.on('error', () => {}).end()).catch(() => {});
      release();
      this.session = undefined;
      if (this.link.gone) throw this.link.gone;
      if (isAppError(error) || error === stop.reason) throw error;
      this.missing = true;
      throw new NoSftp('no SFTP subsystem', { cause: error });
    }
  }

  private close(): void {
    const session = this.session;
    this.session = undefined;
    session?.then(
      ({ sftp, release }) => {
        sftp.end();
        release();
      },
      () => {},
    );
  }
}
