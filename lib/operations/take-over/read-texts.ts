import { MAX_CONFIG_BYTES } from '@/lib/core/config/size-limits';
import { decodeConfig } from '@/lib/core/encoding/decode';
import { toAppError } from '@/lib/core/errors/errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { SeenHost } from './clusters';

const READ_MS = 10_000;

/** Reads and decodes files. One that cannot be read is in `unread`; one that does not exist is in neither list. Throws if the connection is lost. */
export async function readTexts(
  conn: HostConnection,
  paths: string[],
): Promise<Required<Pick<SeenHost, 'files' | 'unread' | 'utf16'>>> {
  const read: Awaited<ReturnType<typeof readTexts>> = { files: {}, unread: {}, utf16: [] };
  const readOne = async (path: string) => {
    try {
      const bytes = await conn.readFile(path, { timeoutMs: READ_MS, maxBytes: MAX_CONFIG_BYTES });
      if (!bytes) return;
      const { text, encoding } = decodeConfig(bytes, path);
      read.files[path] = text;
      if (encoding.startsWith('utf-16')) read.utf16.push(path);
    } catch (error) {
      if (!conn.alive) throw error;
      const { code, text, detail } = toAppError(error);
      if (code === 'FILE-ENCODING') read.utf16.push(path);
      read.unread[path] = detail.seen || text.en;
    }
  };
  await Promise.all(paths.map(readOne));
  return read;
}
