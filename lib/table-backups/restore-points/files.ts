import { Writable } from 'node:stream';
import { flushAndEvict } from '@/lib/core/commands/flush';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import type { AppError } from '@/lib/core/errors/errors';
import { errorPattern } from '@/lib/core/errors/system-errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { ConnectOptions, ExecOptions, HostConnection } from '@/lib/protocols/ssh/types';
import { FILE_LIST, MANIFEST_FILE } from './layout';
import { damagedPoint, type Manifest, type PointFile, parseFileLine, parseManifest } from './manifest';
import { unreadableBackup } from './search';

/** How long a command on backup files may go without progress, in ms. */
export const STALL_MS = 15 * 60_000;

/** Other failures, such as a denied permission, say nothing about a file. */
const DAMAGE = new RegExp(errorPattern('missing', 'not-directory', 'is-directory', 'io', 'corrupt'));

/** How many lines of the output of `sha256sum -c` are kept. */
const MAX_COMPLAINTS = 10;

/** Reads a file of any size. Throws RESTORE-POINT-DAMAGED if it is missing or damaged, and BACKUP-UNREADABLE. */
export async function readWhole(
  conn: HostConnection,
  path: string,
  options: ConnectOptions,
): Promise<Buffer> {
  const parts: Buffer[] = [];
  const into = new Writable({
    write(part: Buffer, _encoding, done) {
      parts.push(part);
      done();
    },
  });
  const { exitCode, stderr } = await conn.exec(shell`cat ${path}`, {
    ...options,
    check: false,
    into,
    label: `cat ${path}`,
  });
  if (exitCode !== 0 && !DAMAGE.test(stderr))
    throw await unreadableBackup(conn, path, stderr || `cat: exit ${exitCode}`);
  if (exitCode !== 0) throw damagedPoint(stderr.trim() || path);
  return Buffer.concat(parts);
}

/** Reads the manifest of a restore point on a host, and compares it with its recorded hash if there is one. Throws as `parseManifest`. */
export async function readManifest(
  conn: HostConnection,
  point: { path: string; manifestSha256?: string },
  options: ConnectOptions,
): Promise<Manifest> {
  const content = await readWhole(conn, `${point.path}/${MANIFEST_FILE}`, options);
  if (point.manifestSha256 && sha256(content) !== point.manifestSha256)
    throw damagedPoint(`${MANIFEST_FILE}: SHA-256 differs`);
  return parseManifest(content.toString('utf8'));
}

/** Returns every file of a restore point except the manifest and the list itself. Throws RESTORE-POINT-DAMAGED. */
export async function readFileList(
  conn: HostConnection,
  path: string,
  manifest: Manifest,
  options: ConnectOptions,
): Promise<PointFile[]> {
  const content = await readWhole(conn, `${path}/${FILE_LIST}`, options);
  if (sha256(content) !== manifest.files.sha256) throw damagedPoint(`${FILE_LIST}: SHA-256 differs`);
  return content.toString('utf8').split('\n').filter(Boolean).map(parseFileLine);
}

/**
 * Runs a `sha256sum -c` on what the disk holds below `dir`, not on the page cache. Returns its first complaints.
 * Throws if the files could not be flushed, or if it did not finish.
 */
export async function failedHashes(
  conn: HostConnection,
  dir: string,
  command: string,
  options: ExecOptions,
): Promise<string | undefined> {
  const script = `${absentTest(quote(dir))} || ${flushAndEvict(quote(`${dir}/`))} || exit 1
{ ${command}; } 2>&1 || { [ $? -le 2 ] || exit 1; echo 'sha256sum failed'; }`;
  const { stdout } = await conn.exec(script, {
    ...options,
    untilStalled: true,
    label: `verify the files in ${dir}`,
  });
  return stdout.trim().split('\n').slice(0, MAX_COMPLAINTS).join('\n') || undefined;
}

/** Returns RESTORE-POINT-DAMAGED for the complaints of `sha256sum -c`, with the files that they name. */
export function damagedFiles(complaints: string): AppError {
  const named = [...complaints.matchAll(/^(settings\.bin|data\/.+?): /gm)].map(([, path = '']) => path);
  if (named.length === 0) return damagedPoint(complaints);
  // If the output was cut off, other files of the same databases may be bad too.
  const isCutOff = complaints.split('\n').length >= MAX_COMPLAINTS;
  const folders = isCutOff ? named.map((path) => `data/${path.split('/')[1]}/`) : [];
  return damagedPoint(complaints, { badFiles: [...named, ...folders] });
}

/** Hashes the files of a restore point, on the host. Throws RESTORE-POINT-DAMAGED with the first bad ones. */
export async function verifyFiles(
  conn: HostConnection,
  path: string,
  manifest: Manifest,
  options: ConnectOptions,
): Promise<void> {
  const select = '{ print $1 "  " $3 }';
  const command = shell`cd ${path} && { echo ${`${manifest.files.sha256}  ${FILE_LIST}`}; awk -F '\t' ${select} ${FILE_LIST}; } | LC_ALL=C sha256sum -c --quiet --strict`;
  const bad = await failedHashes(conn, path, command, options);
  if (bad) throw damagedFiles(bad);
}

/** Hashes these files below `dir`, on the host. Returns the first that are missing or differ. */
export function badFiles(
  conn: HostConnection,
  dir: string,
  files: PointFile[],
  options: ExecOptions,
): Promise<string | undefined> {
  const stdin = files.map(({ sha256, path }) => `${sha256}  ${path}\n`).join('');
  const command = shell`cd ${dir} && LC_ALL=C sha256sum -c --quiet --strict`;
  return failedHashes(conn, dir, command, { ...options, stdin });
}
