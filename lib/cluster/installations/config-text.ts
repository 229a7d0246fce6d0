import { posix } from 'node:path';
import { quote, shell } from '@/lib/core/commands/quote';
import { secretsIn } from '@/lib/core/config/secret-values';
import { READABLE_CONFIG_BYTES } from '@/lib/core/config/size-limits';
import { decodeConfig } from '@/lib/core/encoding/decode';
import { encodeLike } from '@/lib/core/encoding/encode';
import { AppError } from '@/lib/core/errors/errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { CHECK_MS, preferringRoot } from './remote';

const NEW_FILE_MODE = 0o644;
const SECRET_MODE = 0o600;

interface Remote {
  conn: HostConnection;
  signal: AbortSignal;
}

interface WriteOptions {
  /** Use the encoding of these bytes instead of the existing file's. */
  like?: Buffer;
  /** Overrides the existing file's permissions. */
  mode?: number;
}

/** Reads a text file in any supported encoding; undefined if it does not exist. Throws FILE-ENCODING. */
export async function readConfigText(
  { conn, signal }: Remote,
  path: string,
  { asQuery = false } = {},
): Promise<string | undefined> {
  const bytes = await conn.readFile(path, {
    timeoutMs: CHECK_MS,
    signal,
    maxBytes: READABLE_CONFIG_BYTES,
    asQuery,
  });
  return bytes && decodeConfig(bytes, `${conn.address}:${path}`).text;
}

/** Encodes like `original`. Throws CONFIG-ENCODING if the result would not read back as `text`. */
function encodeChecked(original: Buffer | undefined, text: string, where: string): Buffer {
  const bytes = encodeLike(original ?? Buffer.alloc(0), text, where);
  if (decodeConfig(bytes, where).text === text) return bytes;
  throw new AppError('CONFIG-ENCODING', {
    en: `Deck did not save ${where}, because your change would make the file’s character encoding impossible to detect. Deck would then misread the file.`,
    zh: `未写入 ${where}：修改后将无法识别该文件的编码。`,
    remedy: {
      en: 'Convert the file to UTF-8 on the host. If the file must stay in GBK, add a long comment in Chinese: Deck needs enough Chinese text to recognise GBK.',
      zh: '请先在主机上将文件转换为 UTF-8。如需保持现有编码，请在文件中保留一行较长的中文注释，供 Deck 识别编码。',
    },
  });
}

/**
 * Replaces a configuration file by a rename, and returns its size in bytes. The file keeps its encoding, its permissions
 * and every byte that `text` does not change; a symbolic link stays a link. Only UTF-16 is converted, to UTF-8.
 */
export async function writeConfigText(
  { conn, signal }: Remote,
  path: string,
  text: string,
  { like, mode: wanted }: WriteOptions = {},
): Promise<number> {
  const options = { timeoutMs: CHECK_MS, signal };
  const maxBytes = READABLE_CONFIG_BYTES;
  const present = await conn.readFile(path, { ...options, maxBytes });
  const bytes = encodeChecked(like ?? present, text, `${conn.address}:${path}`);
  let target = { path, mode: secretsIn(text).length > 0 ? SECRET_MODE : NEW_FILE_MODE, isOthers: false };
  if (present) {
    const command = `echo "$(id -u):$(id -g)" && stat -L -c '%u:%g %a' ${quote(path)} && readlink -f ${quote(path)}`;
    const { stdout } = await conn.exec(command, { ...options, readOnly: true });
    const [login, stat = '', real] = stdout.trimEnd().split('\n').slice(-3);
    const [owner, octal = ''] = stat.split(' ');
    const mode = Number.parseInt(octal, 8) || NEW_FILE_MODE;
    target = { path: real ?? path, mode, isOthers: owner !== login && (mode & 0o004) === 0 };
  }
  // A node reads a closed file as its owner or group, so those must be right before the rename.
  const written = target.isOthers
    ? posix.join(target.path, `../.${posix.basename(target.path)}.deck-new`)
    : target.path;
  await conn.writeFile(written, bytes, { ...options, maxBytes, mode: wanted ?? target.mode });
  if (target.isOthers) {
    const like = `--reference=${target.path}`;
    const command = shell`chown -h ${like} ${written} || chgrp -h ${like} ${written}; mv -fT ${written} ${target.path}`;
    await preferringRoot(conn).exec(command, options);
  }
  return bytes.length;
}
