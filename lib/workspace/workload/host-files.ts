// Lists and reads a job log's files on its host.
import { posix } from 'node:path';
import { PassThrough } from 'node:stream';
import type { CheckContext } from '@/lib/cluster/installations/remote';
import { isRotated, logFailure } from '@/lib/core/commands/logs';
import { quote } from '@/lib/core/commands/quote';
import { errorCases } from '@/lib/core/errors/system-errors';
import { denied, readFailed, rotated } from '@/lib/monitoring/logs/errors';
import type { ByteSpan, JobFileReader, JobLogFile } from './log-files';

const STALL_MS = 15_000;
const AHEAD_BYTES = 1024 * 1024;
const GONE = 3;
const DENIED = 4;

/** Only a date or time may precede the name: `20270131093000_2_job.log` is no archive of `job.log`. */
const isArchive = (name: string, base: string): boolean =>
  isRotated(name, base) &&
  /^(\d{4}([._-]?\d\d){2}(([._-]?\d\d){3}\d{0,3})?[._-]?)?$/.test(name.slice(0, name.indexOf(base)));

/** Lists until the directory stays the same, because a rotation in between would hide a file. */
function listCommand(path: string): string {
  const { dir, base } = posix.parse(path);
  return `case $(cd ${quote(dir)} 2>&1 && ls -f 2>&1 >/dev/null) in ${errorCases('denied')}) exit ${DENIED};; esac
case $(stat -L -- ${quote(path)} 2>&1 >/dev/null) in ${errorCases('denied')}) exit ${DENIED};; esac
cd ${quote(dir)} 2>/dev/null || exit 0
names() { ls -id -- *${quote(base)}* 2>/dev/null; }
for try in 1 2 3 4 5; do
before=$(names)
list=$(for f in *${quote(base)}*; do [ -f "$f" ] || continue
case $f in *[[:cntrl:]]*) continue;; esac
s=$(stat -Lc %s -- "$f"); case $f in *.gz) s=$(tail -c 4 -- "$f" | od -An -tu4 | tr -d ' ');; esac
stat -Lc "file %d.%i \${s:-0} %Y %W %n" -- "$f"; done)
[ "$before" != "$(names)" ] || { printf '%s\\n' "$list"; exit 0; }
done; exit ${GONE}`;
}

/** Opens the file under whichever name it has by now. The descriptor is checked, because the name may pass to a new file at any time. */
function openCommand(path: string, { id, isPacked }: JobLogFile, name: string): string {
  const dir = quote(`${posix.dirname(path)}/`);
  return `opened() { [ -f "$1" ] || return 1; [ -r "$1" ] || exit ${DENIED}; command exec 3<"$1" && [ "$(stat -Lc %d.%i /proc/self/fd/3)" = ${id} ]; }
opened ${dir}${quote(name)} || opened "$(find -L ${dir} -maxdepth 1 -type f -inum ${id.split('.')[1]} 2>/dev/null | head -n 1)" || exit ${GONE}
part() { ${isPacked ? 'gzip -dc </proc/self/fd/3 | tail -c +$(($1 + 1))' : 'tail -c +$(($1 + 1)) </proc/self/fd/3'} | head -c "$2"; }`;
}

export class HostJobLog implements JobFileReader {
  private readonly names = new Map<string, string>();

  constructor(
    private readonly ctx: CheckContext,
    readonly path: string,
  ) {}

  /** Returns the log and its archives, or nothing if there is none. `aheadMs` is the error of the host's clock. */
  async list(aheadMs: number): Promise<JobLogFile[]> {
    const base = posix.basename(this.path);
    const found = [
      ...(await this.run(listCommand(this.path))).matchAll(/^file (\d+\.\d+) (\d+) (\d+) (\S+) (.+)$/gm),
    ];
    const all = new Set(found.map(([, , , , , name]) => name));
    const files = new Map<string, JobLogFile>();
    for (const [, id = '', size, changed, created, name = ''] of found) {
      const isPacked = name !== base && name.endsWith('.gz');
      // While gzip runs, both files exist.
      if (name !== base && (!isArchive(name, base) || (isPacked && all.has(name.slice(0, -3))))) continue;
      const changedAt = Number(changed) * 1000 - aheadMs;
      const birth = Number(created) > 0 && { createdAt: Number(created) * 1000 - aheadMs };
      files.set(id, { id, size: Number(size), changedAt, ...birth, isCurrent: name === base, isPacked });
      this.names.set(id, name);
    }
    return [...files.values()];
  }

  async read(file: JobLogFile, spans: ByteSpan[]): Promise<Uint8Array[]> {
    const parts = spans.map(({ from, length }) => `part ${from} ${length} | base64 | tr -d '\\n'; echo`);
    const lines = (await this.run([this.open(file), ...parts].join('\n'))).split('\n');
    return spans.map((_, at) => Buffer.from(lines[at] ?? '', 'base64'));
  }

  async *stream(file: JobLogFile, { from, length }: ByteSpan): AsyncGenerator<Uint8Array> {
    const into = new PassThrough({ highWaterMark: AHEAD_BYTES });
    const left = new AbortController();
    const signal = AbortSignal.any([left.signal, this.ctx.signal]);
    const ended = this.run(`${this.open(file)}\npart ${from} ${length}`, { into, signal });
    ended.catch((error: Error) => into.destroy(error));
    let read = 0;
    try {
      for await (const chunk of into) {
        read += chunk.length;
        yield chunk;
      }
      await ended;
    } finally {
      left.abort();
    }
    // It was truncated, as by logrotate's copytruncate.
    if (read < length) throw rotated(this.path);
  }

  private open(file: JobLogFile): string {
    return openCommand(this.path, file, this.names.get(file.id) ?? '');
  }

  private async run(
    command: string,
    more: { into?: PassThrough; signal?: AbortSignal } = {},
  ): Promise<string> {
    const { conn, signal } = this.ctx;
    const { exitCode, stdout, stderr } = await conn.exec(command, {
      timeoutMs: STALL_MS,
      untilStalled: true,
      printsProgress: true,
      check: false,
      label: `read ${this.path}`,
      signal,
      ...more,
    });
    if (exitCode === GONE) throw rotated(this.path);
    if (exitCode === DENIED) throw denied(this.path, conn.address);
    const failure = logFailure(stderr) ?? (exitCode === 0 ? undefined : stderr.trim() || `exit ${exitCode}`);
    if (failure) throw readFailed(this.path, conn.address, failure);
    return stdout;
  }
}
