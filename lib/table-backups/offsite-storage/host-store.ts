import { posix } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { execWhole, linesOf } from '@/lib/cluster/installations/remote';
import { EVICT_FILES, flush } from '@/lib/core/commands/flush';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import { fileFailed } from '@/lib/protocols/ssh/errors';
import type { ExecOptions, ExecResult, HostConnection } from '@/lib/protocols/ssh/types';
import { STALL_MS } from '@/lib/table-backups/restore-points/files';
import { damagedPoint, type PointFile } from '@/lib/table-backups/restore-points/manifest';
import { unreadableBackup } from '@/lib/table-backups/restore-points/search';
import { full } from './errors';
import { RateLimit } from './rate-limit';
import {
  batchesOf,
  type Content,
  type NewFile,
  piecesOf,
  type Removal,
  type Store,
  totalBytes,
} from './store';

const PIECE_BYTES = 1024 * 1024;
const NOT_EVICTED = 78;

/** Reads paths into the arguments, and drops those files from the page cache, so that the disk is read. */
const UNCACHED = `set --; while IFS= read -r file; do set -- "$@" "$file"; done
for file; do [ ! -f "$file" ] || [ ! -r "$file" ] || printf '%s\\0' "$file"; done | xargs -0 -r ${EVICT_FILES} || exit ${NOT_EVICTED}`;

/** Prints one line for each argument: its hash, or the error. */
const HASH = `set -f; for file; do said=$({ sha256sum < "$file"; } 2>&1) || [ $? -le 2 ] || exit 1; printf '%s ' $said; echo; done`;

const pathLines = (files: NewFile[]): string => files.map(({ path }) => `${path}\n`).join('');

/** For each file, reads a line with its size, a line with its path, its content, and a line with its hash. */
const RECEIVE = `while read -r size && IFS= read -r file; do
  { [ -d "\${file%/*}" ] || mkdir -p "\${file%/*}"; } && head -c "$size" > "$file.deck-part" &&
    read -r sum && [ "$(sha256sum < "$file.deck-part")" = "$sum  -" ] && mv -fT "$file.deck-part" "$file" ||
    { rm -f "$file.deck-part"; echo "$file was not written" >&2; exit 1; }
done && ${flush('.')}`;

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

  private options(label: string): ExecOptions {
    return { timeoutMs: STALL_MS, untilStalled: true, signal: this.signal, label };
  }

  private onFiles(command: string): string {
    return `${shell`cd ${this.root} || exit 1`}\n${UNCACHED}\n${command}`;
  }

  /** Only an error of `cat` itself shows that files are damaged. */
  private readError({ exitCode, stderr }: ExecResult): Error | undefined {
    if (exitCode === 0) return undefined;
    const seen = stderr.trim().slice(0, 1000);
    return exitCode === 1
      ? damagedPoint(seen)
      : fileFailed(this.conn.address, this.root, seen || 'reading did not finish');
  }

  async list(directory: string): Promise<Map<string, number>> {
    const path = posix.join(this.root, directory);
    // A directory that cannot be entered must not look empty.
    const command = `${absentTest(quote(path))} || ${shell`find ${`${path}/`} -type f -printf '%s %P\n'`}`;
    const { exitCode, stdout, stderr } = await execWhole(this.conn, command, {
      ...this.options(`list ${path}`),
      check: false,
    });
    if (exitCode !== 0) throw await unreadableBackup(this.conn, path, stderr);
    return new Map(
      linesOf(stdout).map((line) => [
        posix.join(directory, line.slice(line.indexOf(' ') + 1)),
        Number.parseInt(line, 10),
      ]),
    );
  }

  async *read(files: NewFile[]): Content {
    const into = new PassThrough({ highWaterMark: 4 * PIECE_BYTES });
    const stopped = new AbortController();
    const expected = totalBytes(files);
    const ended = this.conn.exec(this.onFiles('cat -- "$@"'), {
      ...this.options(`read from ${this.root}`),
      into,
      check: false,
      stdin: pathLines(files),
      signal: AbortSignal.any([this.signal, stopped.signal]),
    });
    // Without this, a lost connection would leave the reader waiting.
    ended.then(
      (result) => {
        const error = this.readError(result);
        if (error) into.destroy(error);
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
      const error = this.readError(await ended);
      if (error) throw error;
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
    try {
      await this.conn.exec(command, { ...this.options(`write to ${this.root}`), stdin });
    } catch (error) {
      const seen = (isAppError(error) && error.detail.seen) || '';
      const isFull = mentionsError(seen, 'full');
      throw sourceError ?? (isFull ? full(`${this.conn.address}:${this.root}`, seen) : error);
    } finally {
      stdin.destroy();
    }
    if (sourceError) throw sourceError;
  }

  async findDamaged(files: PointFile[], reasons?: Map<string, string>): Promise<PointFile[]> {
    const damaged: PointFile[] = [];
    for (const batch of batchesOf(files)) {
      const { stdout } = await this.conn.exec(this.onFiles(HASH), {
        ...this.options('sha256sum'),
        stdin: pathLines(batch),
      });
      const lines = linesOf(stdout);
      for (const [at, file] of batch.entries()) {
        const said = lines[at]?.trim() ?? '';
        if (said.startsWith(file.sha256)) continue;
        damaged.push(file);
        if (!/^[0-9a-f]{64}/.test(said))
          reasons?.set(file.sha256, `${file.path}: ${said.split(': ').at(-1)}`);
      }
    }
    return damaged;
  }

  async remove(paths: string[]): Promise<Removal> {
    const removal = { refused: [], isVersioned: false };
    if (paths.length === 0) return removal;
    const parents = [...new Set(paths.map((path) => posix.dirname(path)))].filter((dir) => dir !== '.');
    const command = shell`cd ${this.root} && xargs -0 rm -f -- && { rmdir -- ${parents} 2>/dev/null || true; }`;
    await this.conn.exec(command, {
      ...this.options(`remove files in ${this.root}`),
      stdin: paths.join('\0'),
    });
    return removal;
  }
}
