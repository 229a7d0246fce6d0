import { randomBytes } from 'node:crypto';
import path from 'node:path';
import ssh2, { type SFTPWrapper } from 'ssh2';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { freeKilobytes, parseFreeBytes } from '@/lib/core/commands/disk-space';
import { readAsBase64, receiveFile } from '@/lib/core/commands/files';
import { quote } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { cancelled, fileFailed, fileTooLarge, hashMismatch, noSpace, timedOut } from './errors';
import { runReceiver, runRemote } from './exec';
import type { Link } from './link';
import { runCommand } from './queries';
import { NoSftp, type SftpSessions } from './sftp';
import { Stop } from './stop';
import type { FileOptions, ReadFileOptions, WriteFileOptions } from './types';

const { OPEN_MODE, STATUS_CODE } = ssh2.utils.sftp;
/** Read and write a file that must not exist yet (`wx+`). */
const NEW_FILE = OPEN_MODE.READ | OPEN_MODE.WRITE | OPEN_MODE.CREAT | OPEN_MODE.EXCL;
const READ_CHUNK = 32 * 1024;
const READ_MAX_BYTES = 4 * 1024 * 1024;

/** Returns the hidden temporary name next to `file` that its new content is written to. */
export function temporaryName(file: string): string {
  return path.posix.join(
    path.posix.dirname(file),
    `.${path.posix.basename(file)}.deck-${randomBytes(4).toString('hex')}`,
  );
}

/** Implements `HostConnection.writeFile`: over SFTP, or through a shell as root or if there is no SFTP. */
export async function writeRemote(
  link: Link,
  sessions: SftpSessions,
  file: string,
  content: Buffer,
  options: WriteFileOptions,
): Promise<void> {
  const { maxBytes = Number.POSITIVE_INFINITY } = options;
  if (content.length > maxBytes) throw fileTooLarge(link.address, file, maxBytes);
  const how = { ...options, label: `write ${file}` };
  return transfer(link, sessions, how, {
    bySftp: (session) => writeBySftp(session, file, content, options.mode ?? 0o644),
    writes: true,
    byShell: () => writeByShell(link, file, content, options),
  });
}

/** Implements `HostConnection.readFile`. */
export async function readRemote(
  link: Link,
  sessions: SftpSessions,
  file: string,
  options: ReadFileOptions,
): Promise<Buffer | undefined> {
  const maxBytes = options.maxBytes ?? READ_MAX_BYTES;
  const quick = options.asQuery && (await readByShell(link, file, maxBytes, options).catch(unlessFailed));
  // Only SFTP tells a missing file from one that the user may not see.
  if (quick) return quick;
  const how = { ...options, label: `read ${file}` };
  return transfer(link, sessions, how, {
    bySftp: (session) => readBySftp(session, file, maxBytes),
    byShell: () => readByShell(link, file, maxBytes, options),
  });
}

function unlessFailed(error: unknown): undefined {
  if (!isAppError(error) || error.code !== 'SSH-COMMAND') throw error;
}

/** An SFTP session for one transfer. `ask` makes a call that aborts on the transfer's deadline or cancellation. */
interface Session {
  link: Link;
  sftp: SFTPWrapper;
  ask: Ask;
}

const isDenied = (error: unknown): boolean =>
  isAppError(error) &&
  (error.detail.cause as { code?: number } | undefined)?.code === STATUS_CODE.PERMISSION_DENIED;

async function transfer<T>(
  link: Link,
  sessions: SftpSessions,
  { timeoutMs, signal, root, label }: FileOptions & { label: string },
  ways: { bySftp(session: Session): Promise<T>; byShell(): Promise<T>; writes?: boolean },
): Promise<T> {
  if (root || link.target.workAs) return ways.byShell();
  const stop = new Stop(timeoutMs, signal);
  const ask: Ask = (start) =>
    stop.reason ? Promise.reject(stop.reason) : untilAborted(link.call(start), stop.signal);
  try {
    return await sessions.use(stop, (sftp) => ways.bySftp({ link, sftp, ask }));
  } catch (error) {
    if (error instanceof NoSftp) return ways.byShell();
    // SFTP may be read-only where the shell is not.
    if (ways.writes && isDenied(error)) return ways.byShell();
    if (stop.reason && error === stop.reason) {
      throw stop.reason === 'cancelled'
        ? cancelled(link.address, label)
        : timedOut(link.address, label, timeoutMs);
    }
    throw error;
  } finally {
    stop.clear();
  }
}

/** SFTP responds in order, so related requests are pipelined: three round trips per file. */
async function writeBySftp(
  { link, sftp, ask }: Session,
  file: string,
  content: Buffer,
  mode: number,
): Promise<void> {
  const temporary = temporaryName(file);
  let handle: Buffer | undefined;
  try {
    const open = await ask<Buffer>((done) => sftp.open(temporary, NEW_FILE, { mode: 0o600 }, done));
    handle = open;
    const [, , , back] = await Promise.all([
      content.length > 0
        ? ask<void>((done) => sftp.write(open, content, 0, content.length, 0, (e) => done(e)))
        : undefined,
      ask<void>((done) => sftp.fchmod(open, mode, (e) => done(e))),
      ask<void>((done) => sftp.ext_openssh_fsync(open, (e) => done(e))).catch(ignoreUnsupported),
      content.length > 0 ? readHandle(ask, sftp, open, content.length) : Buffer.alloc(0),
    ]);
    if (!back.equals(content)) throw hashMismatch(link.address, file, sha256(content), sha256(back));
    await ask<void>((done) => sftp.close(open, (e) => done(e)));
    handle = undefined;
    await ask<void>((done) => sftp.ext_openssh_rename(temporary, file, (e) => done(e))).catch((error) => {
      ignoreUnsupported(error);
      return ask<void>((done) => sftp.rename(temporary, file, (e) => done(e)));
    });
  } catch (error) {
    if (!link.gone && handle) sftp.close(handle, () => {});
    if (!link.gone) sftp.unlink(temporary, () => {});
    throw await explain(link, sftp, file, content.length, error);
  }
}

type Ask = <T>(start: (done: (error: Error | null | undefined, value: T) => void) => void) => Promise<T>;

/** ssh2 throws at once when the server does not announce an extension. */
function ignoreUnsupported(error: unknown): void {
  if (
    !(error instanceof Error && /does not support this extended request|OP_UNSUPPORTED/i.test(error.message))
  )
    throw error;
}

async function explain(
  link: Link,
  sftp: SFTPWrapper,
  file: string,
  needBytes: number,
  error: unknown,
): Promise<unknown> {
  if (isAppError(error) || typeof error === 'string') return error;
  const { code, message } = error as Error & { code?: number };
  if (code === 4) {
    const free = await freeBySftp(link, sftp, path.posix.dirname(file)).catch(() => undefined);
    if (free !== undefined && free < needBytes + 4096) return noSpace(link.address, file, free, needBytes);
  }
  return fileFailed(link.address, file, message, error);
}

async function freeBySftp(link: Link, sftp: SFTPWrapper, directory: string): Promise<number> {
  const info = await link.call<{ f_frsize: number; f_bavail: number }>((done) =>
    sftp.ext_openssh_statvfs(directory, done),
  );
  return Number(info.f_bavail) * Number(info.f_frsize);
}

async function readHandle(ask: Ask, sftp: SFTPWrapper, handle: Buffer, maxBytes: number): Promise<Buffer> {
  const parts: Buffer[] = [];
  for (let at = 0; at < maxBytes; ) {
    const buffer = Buffer.alloc(Math.min(READ_CHUNK, maxBytes - at));
    const read = await ask<number>((done) => sftp.read(handle, buffer, 0, buffer.length, at, done)).catch(
      zeroAtEnd,
    );
    if (read === 0) break;
    parts.push(buffer.subarray(0, read));
    at += read;
  }
  return Buffer.concat(parts);
}

function zeroAtEnd(error: unknown): number {
  if ((error as { code?: number }).code === 1) return 0;
  throw error;
}

async function readBySftp(
  { link, sftp, ask }: Session,
  file: string,
  maxBytes: number,
): Promise<Buffer | undefined> {
  try {
    const handle = await ask<Buffer>((done) => sftp.open(file, 'r', done));
    try {
      const content = await readHandle(ask, sftp, handle, maxBytes + 1);
      if (content.length > maxBytes) throw fileTooLarge(link.address, file, maxBytes);
      return content;
    } finally {
      if (!link.gone) sftp.close(handle, () => {});
    }
  } catch (error) {
    if ((error as { code?: number }).code === 2) return undefined;
    if (isAppError(error) || typeof error === 'string') throw error;
    throw fileFailed(link.address, file, (error as Error).message, error);
  }
}

async function writeByShell(
  link: Link,
  file: string,
  content: Buffer,
  options: WriteFileOptions,
): Promise<void> {
  const { timeoutMs, signal, root, mode = 0o644 } = options;
  const command = receiveFile({ file, temporary: temporaryName(file), sha256: sha256(content), mode });
  const label = `write ${file}`;
  const result = await runReceiver(link, command, { timeoutMs, signal, root, label, stdin: content });
  if (result.exitCode === 0) return;
  const seen = /^deck-hash (\S*)/m.exec(result.stdout)?.[1];
  if (seen !== undefined) throw hashMismatch(link.address, file, sha256(content), seen);
  const free = await freeByShell(link, path.posix.dirname(file), options);
  if (free !== undefined && free < content.length + 4096)
    throw noSpace(link.address, file, free, content.length);
  throw fileFailed(link.address, file, result.stderr.trim() || `exit ${result.exitCode}`);
}

async function freeByShell(
  link: Link,
  directory: string,
  { timeoutMs, root }: WriteFileOptions,
): Promise<number | undefined> {
  const result = await runRemote(link, freeKilobytes(quote(directory)), { timeoutMs, root, partial: true });
  return parseFreeBytes(result.stdout);
}

async function readByShell(
  link: Link,
  file: string,
  maxBytes: number,
  { timeoutMs, signal, root }: ReadFileOptions,
): Promise<Buffer | undefined> {
  const lines: string[] = [];
  const onLine = (stream: 'out' | 'err', line: string) => {
    if (stream === 'out') lines.push(line);
  };
  await runCommand(link, readAsBase64(file, maxBytes), {
    readOnly: true,
    timeoutMs,
    signal,
    root,
    onLine,
    label: `read ${file}`,
  });
  const [state, ...data] = lines;
  if (state === 'none') return undefined;
  if (state !== 'data') throw fileTooLarge(link.address, file, maxBytes);
  return Buffer.from(data.join(''), 'base64');
}
