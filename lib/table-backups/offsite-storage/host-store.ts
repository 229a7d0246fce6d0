import { posix } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { execWhole, linesOf } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors';
import { fileFailed } from '@/lib/protocols/ssh/errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { damagedPoint, type PointFile } from '@/lib/table-backups/restore-points/manifest';
import { full } from './errors';
import { RateLimit } from './rate-limit';
import {
  batchesOf,
  type Content,
  deadlineFor,
  type NewFile,
  piecesOf,
  type Removal,
  type Store,
  totalBytes,
} from './store';

const PIECE_BYTES = 1024 * 1024;
const LIST_MS = 30 * 60_000;

/** For each file, reads a line with its size, a line with its path, its content, and a line with its hash. */
const RECEIVE = `while read -r size && IFS= read -r file; do
  { [ -d "\${file%/*}" ] || mkdir -p "\${file%/*}"; } && head -c "$size" > "$file.deck-part" &&
    read -r sum && [ "$(sha256sum < "$file.deck-part")" = "$sum  -" ] && mv -fT "$file.deck-part" "$file" ||
    { rm -f "$file.deck-part"; echo "$file was not written" >&2; exit 1; }
done && { sync -f . 2>/dev/null || sync; }`;

/** A directory on a host. It needs only a shell, coreutils and findutils there. */
export class HostStore implements Store {
  constructor(
    private readonly conn: HostConnection,
    private readonly root: string,
    private readonly signal: AbortSignal,
    /** A node in a container may run as another user, who must be able to read its backups. */
    private readonly umask: '077' | '022' = '077',
    private readonly limit = new RateLimit(),
  ) {}

  /** Other transfers may share the rate limit. */
  private deadline(bytes: number): number {
    return Math.min(deadlineFor(bytes) + Math.ceil(10 * this.limit.msFor(bytes)), 2 ** 31 - 1);
  }

  private async lines(command: string, timeoutMs: number, label: string, stdin?: string): Promise<string[]> {
    return linesOf(
      (await execWhole(this.conn, command, { timeoutMs, signal: this.signal, label, stdin })).stdout,
    );
  }

  async list(directory: string): Promise<Map<string, number>> {
    const path = posix.join(this.root, directory);
    // A directory that cannot be entered must not look empty.
    const command = shell`if said=$(LC_ALL=C ls -d ${path} 2>&1); then find ${`${path}/`} -type f -printf '%s %P\n'; else case $said in *'No such file'*) ;; *) echo "$said" >&2; exit 1;; esac; fi`;
    const lines = await this.lines(command, LIST_MS, `list ${path}`);
    return new Map(
      lines.map((line) => [
        posix.join(directory, line.slice(line.indexOf(' ') + 1)),
        Number.parseInt(line, 10),
      ]),
    );
  }

  async *read(files: NewFile[]): Content {
    const into = new PassThrough({ highWaterMark: 4 * PIECE_BYTES });
    const stopped = new AbortController();
    const expected = totalBytes(files);
    const ended = this.conn.exec(shell`cd ${this.root} && xargs -0 -r cat --`, {
      into,
      check: false,
      timeoutMs: this.deadline(expected),
      stdin: files.map(({ path }) => `${path}\0`).join(''),
      signal: AbortSignal.any([this.signal, stopped.signal]),
    });
    // Without this, a lost connection would leave the reader waiting.
    ended.then(
      ({ exitCode, stderr, timedOut, cancelled }) => {
        if (timedOut || cancelled)
          into.destroy(fileFailed(this.conn.address, this.root, 'reading did not finish'));
        else if (exitCode !== 0) into.destroy(damagedPoint(stderr.trim().slice(0, 1000)));
      },
      (error: Error) => into.destroy(error),
    );
    into.on('error', () => {});
    try {
      let bytes = 0;
      for await (const part of into as Content) {
        yield* this.limit.slices(part.subarray(0, expected - bytes), this.signal);
        bytes += part.length;
        if (bytes > expected) throw damagedPoint(`${files.at(-1)?.path}: too long`);
      }
      // The output also ends when the command is stopped, which does not mean that the files are damaged.
      const { exitCode, stderr, timedOut, cancelled } = await ended;
      if (timedOut || cancelled) throw fileFailed(this.conn.address, this.root, 'reading did not finish');
      if (exitCode !== 0) throw damagedPoint(stderr.trim().slice(0, 1000));
    } finally {
      stopped.abort();
    }
  }

  async write(files: NewFile[], content: Content): Promise<void> {
    const { limit, signal } = this;
    let sourceError: unknown;
    async function* framed(): Content {
      try {
        for await (const { file, data, number, sha256 } of piecesOf(files, content, () => PIECE_BYTES)) {
          if (number === 1) yield Buffer.from(`${file.bytes}\n./${file.path}\n`);
          yield* limit.slices(data, signal);
          if (sha256) yield Buffer.from(`${sha256}\n`);
        }
      } catch (error) {
        sourceError = error;
      }
    }
    const stdin = Readable.from(framed(), { objectMode: false });
    const command = `${shell`umask ${this.umask} && mkdir -p ${this.root} && cd ${this.root}`} && ${RECEIVE}`;
    const timeoutMs = this.deadline(totalBytes(files));
    try {
      await this.conn.exec(command, {
        stdin,
        timeoutMs,
        signal: this.signal,
        label: `write to ${this.root}`,
      });
    } catch (error) {
      const seen = (isAppError(error) && error.detail.seen) || '';
      const isFull = /No space left|quota exceeded/i.test(seen);
      throw sourceError ?? (isFull ? full(`${this.conn.address}:${this.root}`, seen) : error);
    } finally {
      stdin.destroy();
    }
    if (sourceError) throw sourceError;
  }

  async findDamaged(files: PointFile[]): Promise<PointFile[]> {
    const damaged: PointFile[] = [];
    const command = shell`cd ${this.root} && while IFS= read -r file; do sha256sum < "$file" || echo missing; done`;
    for (const batch of batchesOf(files)) {
      const paths = batch.map(({ path }) => `${path}\n`).join('');
      const sums = await this.lines(command, deadlineFor(totalBytes(batch)), 'sha256sum', paths);
      damaged.push(...batch.filter(({ sha256 }, at) => !sums[at]?.startsWith(sha256)));
    }
    return damaged;
  }

  async remove(paths: string[]): Promise<Removal> {
    const removal = { refused: [], isVersioned: false };
    if (paths.length === 0) return removal;
    const parents = [...new Set(paths.map((path) => posix.dirname(path)))].filter((dir) => dir !== '.');
    const command = shell`cd ${this.root} && xargs -0 rm -f -- && { rmdir -- ${parents} 2>/dev/null || true; }`;
    await this.lines(command, LIST_MS, `remove files in ${this.root}`, paths.join('\0'));
    return removal;
  }
}
