import { Writable } from 'node:stream';
import { shell } from '@/lib/core/commands/quote';
import { sha256 } from '@/lib/core/sha256';
import { cancelled, timedOut } from '@/lib/protocols/ssh/errors';
import type { ConnectOptions, ExecOptions, HostConnection } from '@/lib/protocols/ssh/types';
import { FILE_LIST, MANIFEST_FILE } from './layout';
import { damagedPoint, type Manifest, type PointFile, parseFileLine, parseManifest } from './manifest';

/** Only a command that ran to completion can show that a restore point is damaged. */
async function inspect(conn: HostConnection, command: string, options: ExecOptions & { label: string }) {
  const result = await conn.exec(command, { ...options, check: false });
  if (result.cancelled) throw cancelled(conn.address, options.label);
  if (result.timedOut) throw timedOut(conn.address, options.label, options.timeoutMs);
  return result;
}

/** Reads a file of any size. Throws RESTORE-POINT-DAMAGED if it cannot be read. */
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
  const { exitCode, stderr } = await inspect(conn, shell`cat ${path}`, {
    ...options,
    into,
    label: `cat ${path}`,
  });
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

/** Hashes the files whose path starts with `below`, on the host. Throws RESTORE-POINT-DAMAGED with the first bad ones. */
export async function verifyFiles(
  conn: HostConnection,
  path: string,
  manifest: Manifest,
  { below = '', ...options }: ConnectOptions & { below?: string },
): Promise<void> {
  const select = 'index($3, below) == 1 || below == "" { print $1 "  " $3 }';
  const command = shell`cd ${path} && { echo ${`${manifest.files.sha256}  ${FILE_LIST}`}; awk -F '\t' -v ${`below=${below}`} ${select} ${FILE_LIST}; } | LC_ALL=C sha256sum -c --quiet --strict 2>&1`;
  const result = await inspect(conn, command, { ...options, label: 'sha256sum -c' });
  if (result.exitCode !== 0)
    throw damagedPoint(`${result.stdout}${result.stderr}`.trim().split('\n').slice(0, 10).join('\n'));
}
